/** DM and D-HAZ: the delayed message exchange plugin, read in its releases 3.12.0 and 4.2.0. */
export const delayedMessages = `
DM-1 Which messages are delayed
  An exchange of type "x-delayed-message" routes like the type in its "x-delayed-type". It first holds a message back if "x-delay" asks for 1 to 4,294,967,295 ms. A string is read as an integer, and closes the connection if it is none.
  rabbit_exchange_type_delayed_message:route/3, rabbit_delayed_message_utils:get_delay/1 | observed
DM-2 A delayed message is on one node
  The node that routes the publish stores the message in a local, unreplicated Mnesia table, whichever metadata store the cluster uses. While the node is down, its messages are not routed, and they are lost with its data directory.
  rabbit_delayed_message:setup_mnesia/0, rabbit_delayed_message:internal_delay_message/4 | observed
DM-3 To its channel, a delayed message has no route
  The channel confirms it at once, returns it if it is mandatory, and sends it to the alternate exchange. The plugin delays it all the same, even if its transaction is rolled back.
  rabbit_exchange_type_delayed_message:route/3, rabbit_exchange:route/3 | observed
DM-4 The plugin makes one attempt to deliver a message
  When a message is due, its node negates "x-delay", looks up its queues, sends it to them without confirms, and deletes it. Bindings that changed during the delay therefore apply. A quorum queue takes it even if "reject-publish" would refuse a publisher.
  rabbit_delayed_message:route/3, rabbit_queue_type:deliver/4 | observed
DM-5 The table of delayed messages is not synced
  Mnesia's log buffers changes for 2 s or 64 KiB, and is synced after 1,000 writes, which are 500 changes. A crash undoes the buffered changes, and a power failure also those in the page cache. New messages are then lost, and routed ones come back.
  mnesia:dirty_write/2, disk_log_1:fwrite/4, mnesia_dumper:incr_log_writes/0 | observed
DM-6 Overdue messages are routed during the boot
  The plugin starts after the node has recovered its queues, and before it accepts clients.
  rabbit_delayed_message_app:start/2, rabbit_delayed_message:maybe_delay_first/0 | observed
DM-7 Disabling the plugin deletes its messages
  Disabling it on a running node deletes that node's table. Its exchanges stay, and a publish to one closes the channel with 406. RabbitMQ 4.2 is the last series for which the plugin was released.
  rabbit_delayed_message:disable_plugin/0, rabbit_exchange_type_invalid:route/3 | observed
DM-8 Enabling Khepri deletes the table of delayed messages
  The migration removes Mnesia's files. The plugin can store no message until it or the node is restarted, so a delayed publish closes its connection.
  the plugin's README, U-26 | documented
`;

export const delayHazards = `
D-HAZ-1 loss: A delayed message is due while its queue is unreachable
  When: The queue is down, has no leader or is partitioned from the node that holds the message
  What: The message is lost, although it was confirmed, and even if the queue is a quorum queue
  Prevented by: {delay_queues: delay queues of quorum type, with a message TTL and at-least-once dead-lettering, instead of the plugin}
  Needs: dead-letter-strategy
  Follows from: DM-3 DM-4
D-HAZ-2 loss: A crash undoes the latest delayed messages
  When: The node that holds delayed messages is killed or loses power
  What: The confirmed messages of up to 2 s are lost, or of about 30 s after a power failure
  Prevented by: {delay_queues}; stopping nodes gracefully
  Follows from: DM-3 DM-5
D-HAZ-3 duplicate: A crash brings back delayed messages
  When: A node is killed or loses power just after it has routed delayed messages
  What: The node routes them again when it boots
  Prevented by: {idempotent_consumer}
  Follows from: DM-5 DM-6
D-HAZ-4 loss: Delayed messages go with their node
  When: The node that holds them does not return, is reset or loses its disk, or the plugin is disabled there
  What: No other node has the messages, whatever the type of their queue
  Prevented by: {delay_queues}; waiting until the node holds no delayed messages
  Follows from: DM-2 DM-7
`;
