/** What differs between releases in shovels and federation, beyond BRK-53 to BRK-55 and BRK-60. */
export const links = `
BRK-85 A shovel holds messages back for a blocked destination
  From 3.11.3, a shovel publishes nothing between "connection.blocked" and "connection.unblocked". From 3.11.0, an "on-publish" shovel also waits for credit from its destination connection. It does not acknowledge what it holds, so its prefetch stops the source, except with "no-ack". Federation links do neither.
  rabbit_amqp091_shovel:handle_dest/2, rabbit_amqp091_shovel:control_throttle/1
BRK-86 Maintenance mode restarts federation links
  From 4.1.8 and 4.2.3, draining a node disconnects its federation links, which then restart on the same node. The link of an exchange first deletes its upstream queue, unless "resource-cleanup-mode" is "never". Shovels, and the links of earlier releases, keep their direct connections.
  rabbit_maintenance:disconnect_federation_links/0, rabbit_federation_exchange_link:disconnect_all/0 | observed
BRK-87 A self-deleting shovel reconnects
  From 4.3.5, a shovel with "src-delete-after" restarts after any failure. Before that, it stays down after a failed connection attempt, a heartbeat timeout, or a close by its source broker.
  rabbit_shovel_dyn_worker_sup:init/1
BRK-89 A stopping node deletes its upstream queues
  From 4.1.8 and 4.2.3, a stopping node first shuts down its exchange federation links, and each deletes its upstream queue. In earlier releases the links end without cleaning up, so messages wait upstream.
  rabbit_exchange_federation_app:prep_stop/1, rabbit_federation_exchange_link:terminate/2 | observed
BRK-90 Configuration changes restart federation links
  Any change to the policy or operator policy that matches a federated exchange or queue restarts its links, even a new pattern or priority. Changing an upstream restarts the links of that name in every virtual host, and changing any upstream set restarts all links. The link of an exchange deletes its upstream queue as it stops.
  rabbit_federation_exchange:policy_changed/2, rabbit_federation_link_sup:adjust/4 | observed
BRK-91 The links of an exchange or queue share a supervisor
  It runs one link for each element of the upstream set, and only its first restart of any link is immediate. It starts on the node where the exchange is declared or recovered or its policy is set, or on the node of the queue's leader. Default and internal exchanges have none.
  rabbit_federation_link_sup:init/1, rabbit_federation_exchange:maybe_start/1, rabbit_federation_queue:startup/1
BRK-92 An unchanged parameter restarts nothing
  Setting a shovel or an upstream to its current value has no effect, so it does not revive a shovel that has stopped.
  rabbit_runtime_parameters:set_any0/5 | observed
BRK-93 A blocked shovel is slow to stop
  From 4.2.5 to 4.3.7, and in 4.4.0, a stopping shovel waits up to 70 s for a channel to close, and then up to 10 s for its connection. A destination with an alarm answers neither, so a command that changes the shovel waits too.
  rabbit_amqp091_shovel:close_dest/1, amqp_util:call_timeout/0 | observed
BRK-94 Links stop without a Khepri majority
  When a node goes down, one survivor records in the metadata store that it takes over the node's links, even if there are none. Before 4.3.3, a timeout of that write ends the survivor's supervisor, with its own dynamic shovels and federation links. The return of the majority does not restart them, but a node that boots does.
  mirrored_supervisor:handle_info/2, rabbit_db_msup:update_all/2 | observed
BRK-95 Links pause in a minority
  From 4.3.3, a node in the minority of three or more takes over no links and stops its own. Links without an owner start once there is a majority. In earlier releases, a failed takeover restarts the supervisor of a static shovel. A node also stops a link that another node has taken over. The link of an exchange deletes its upstream queue when it is stopped (BRK-54).
  mirrored_supervisor:reconcile_children/3, rabbit_shovel_sup:init/1
BRK-96 Links may not fail over after a healed partition
  The supervisors of links monitor each other when they start, and not again after a partition. Before 4.3.3, the one that should take over can therefore miss the next failure. Its links then stay down until a node boots.
  mirrored_supervisor:handle_call/3, mirrored_supervisor:handle_info/2
BRK-97 A federation link checks the hops again
  The link of an exchange acknowledges and drops a message that has used up "max-hops", as can happen to a backlog after that limit is lowered.
  rabbit_federation_exchange_link:handle_info/2, rabbit_federation_util:should_forward/4 | observed
BRK-99 A federation link cleans up when its upstream channel is closed
  If the upstream closes a channel of the running link of an exchange, for example at "consumer_timeout", the link restarts in order. It deletes its upstream queue with the messages in it, unless "resource-cleanup-mode" is "never". A closed downstream channel crashes the link, which keeps the queue.
  rabbit_federation_link_util:handle_upstream_down/3, rabbit_federation_exchange_link:terminate/2 | observed
`;
