/** A1: AMQP 1.0, as a protocol of the broker from 4.0, and as a plugin from 3.11 to 3.13. */
export const amqp10 = `
A1-1 Addresses
  From 4.0, senders attach to "/queues/NAME" or "/exchanges/NAME/KEY", and receivers to "/queues/NAME". Attaching declares nothing, and a sender to an internal exchange is refused. 4.3 refuses the addresses of the plugin, unless the deprecated feature "amqp_address_v1" is permitted.
  rabbit_amqp_session:ensure_target/4
A1-2 Outcomes for senders
  From 4.0, an unsettled message is "accepted" once all its queues have confirmed it, "released" if it has no route, and "rejected" if any queue is full or down. The link stays attached. A settled message gets no outcome.
  rabbit_amqp_session:send_delivery_state_changes/1 | observed
A1-3 Credit of senders
  From 4.0, a sender gets a link credit of 170, and again when it has used half and fewer than 170 of its messages are unconfirmed. The broker goes on reading while a queue is behind, but an alarm stops senders.
  rabbit_amqp_session:maybe_grant_link_credit/4 | observed
A1-4 Credit of receivers
  A queue sends a receiver as many messages as its link credit allows. Only a FLOW frame renews that credit; settling a message does not. From 4.0, the session passes at most 256 of it to the queue at a time.
  rabbit_amqp_session:handle_outgoing_link_flow_control/3, rabbit_fifo:increase_credit/2
A1-5 Outcomes of receivers
  From 4.0, "rejected" dead-letters a message. "released" requeues it, and so does "modified" with "delivery-failed", which counts as a failed delivery.
  rabbit_amqp_session:settle_op_from_outcome/1 | observed
A1-6 A link loses its queue
  From 4.0, the broker detaches receivers whose classic queue goes down, and any link whose queue is deleted, also an idle sender that has used it. A message for a deleted exchange is released, and its link detached. A receiver that attaches again waits up to a minute for a crashed queue. Before 4.2, a failed attach ends the whole session. An oversized message or a refused topic always does.
  rabbit_amqp_session:handle_stashed_down/1, rabbit_amqp_session:destroy_links/4 | observed
A1-8 Links are not resumed
  Unsettled deliveries return to their queue when the link ends, and a message that a sender repeats on a new link is stored again.
  rabbit_amqp_session:validate_attach/1
A1-10 The plugin uses a channel
  Before 4.0, each session is translated into the methods of an AMQP 0-9-1 channel, and an error of that channel ends it. Addresses are those of STOMP. A cancelled consumer crashes the connection. Maintenance mode leaves these connections open.
  rabbit_amqp1_0_session_process:handle_info/2
A1-13 Idle timeouts
  The broker sends empty frames often enough for the client's idle timeout, and watches the client by its own "heartbeat" setting, or twice that in the plugin. rhea drops a connection after twice its idle timeout without a frame.
  rabbit_amqp_reader:handle_connection_frame/2 | observed
A1-14 Senders of the plugin
  Before 4.0, a confirm becomes "accepted" and a returned message "released". Senders have credit for 65,536 messages, which is renewed whatever is unconfirmed.
  rabbit_amqp1_0_incoming_link:transfer/4
A1-15 The plugin cannot reject a message
  Before 4.0, an unsettled message that a queue refuses makes the broker close the sender's connection with "amqp:internal-error".
  rabbit_amqp1_0_session_process:handle_info/2 | observed
A1-16 A failover takes a receiver's credit
  Before 4.0, the channel consumes again when a classic queue returns or a mirror is promoted, but without credit, and it tells nobody. The link stays attached and gets nothing until the client sends FLOW. rhea only does so after a delivery.
  rabbit_amqp1_0_outgoing_link:attach/3, rabbit_channel:handle_consuming_queue_down_or_eol/2 | observed
A1-17 Receivers of the plugin
  Before 4.0, "released" and "modified" with "delivery-failed" both reject with requeueing. The plugin itself acknowledges a settled delivery, as soon as it has written it.
  rabbit_amqp1_0_session_process:handle_control/2, rabbit_amqp1_0_outgoing_link:transferred/3
`;
