/** SP: the STOMP plugin, up to 4.3. */
export const stomp = `
SP-1 Destinations
  "/queue/NAME" declares a durable queue, and "/amq/queue/NAME" uses one that exists. Each subscription to "/topic/KEY" or "/exchange/NAME/KEY" gets a new auto-delete queue, which is exclusive for "/exchange", and from 4.3 for both. With the headers "durable:true", "auto-delete:false" and "exclusive:false", a subscription has one queue that outlives its connections.
  rabbit_stomp_processor:ensure_endpoint/5, rabbit_stomp_util:default_params/1
SP-2 Receipts
  The broker answers a SEND that asks for a receipt when it would confirm the publish, so also if no queue took the message.
  rabbit_stomp_processor:maybe_record_receipt/2 | observed
SP-3 A SEND that a queue refuses
  STOMP has no negative receipt. If a queue is full or down, a client that uses receipts loses its connection without an ERROR frame, and any other client is not told.
  rabbit_stomp_reader:handle_info/2 | observed
SP-4 Acknowledgement modes
  The default, "auto", removes a message as it is sent. With "client", an ACK or NACK also covers all earlier messages, and with "client-individual" only its own. NACK requeues unless it says otherwise.
  rabbit_stomp_util:ack_mode/1 | observed
SP-5 A subscription loses its queue
  When the channel's consumer is cancelled, the subscriber gets an ERROR frame. The broker leaves the connection open.
  rabbit_stomp_processor:server_cancel_consumer/2 | observed
SP-6 A connection is a channel
  The plugin translates frames into the methods of one AMQP 0-9-1 channel on the same node, so the rules of channels hold for STOMP.
  rabbit_stomp_processor:do_login/7 | observed
SP-7 Errors of the channel
  An error that closes the channel is sent as an ERROR frame, and ends the connection.
  rabbit_stomp_processor:amqp_death/3 | observed
SP-8 Nothing is resumed
  A new connection knows nothing of an earlier one. A message that the client sends again is stored again, and one that it had sent without a receipt may be gone.
  rabbit_stomp_processor:do_send/4 | observed
SP-9 Heartbeats
  There are none unless CONNECT asks for them. The broker then drops a client that has been silent for two to three intervals.
  rabbit_stomp_processor:ensure_heartbeats/1
SP-11 A failed SUBSCRIBE deletes its queue
  If the plugin cannot consume from or bind the queue of a subscription to "/topic" or "/exchange", it deletes that queue, also a durable one with messages. A missing exchange or read permission is enough. The topic permission for "/topic" is checked earlier, and deletes nothing.
  rabbit_stomp_processor:maybe_clean_up_queue/2 | observed
`;
