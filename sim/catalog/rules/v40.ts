/**
 * V40: what RabbitMQ 4.0 and 4.1 do in their own way. They keep their metadata as 3.10 does, and have the classic
 * queues of 4.3.
 */
export const v40 = `
V40-1 A durable classic queue stays in the metadata while its node is down
  When a node is declared down, its peers delete only its transient queues, and keep routing to its durable queues. Those publishes are nacked, or silently dropped if confirms are not enabled.
  rabbit_amqqueue:filter_transient_queues_to_delete/1 | read | replaces BRK-14
V40-2 Quorum queues have a default delivery limit of 20
  A quorum queue has a default delivery limit of 20. Every requeue counts, whether it is caused by a reject, a nack, a consumer going away or a node failure.
  rabbit_fifo:return_one/8, rabbit_quorum_queue:ra_machine_config/1 | read | replaces QQ-24
V40-3 Quorum queues have two priorities
  Messages with a priority above 4 are high priority. After two high-priority messages, the queue delivers one normal message, if that arrived before the next high-priority one.
  rabbit_fifo_q:out/1, rabbit_fifo:priority_tag/1
V40-4 A node contacts all members before it reacts to a failure
  Since 3.12, the node monitor tries to connect to every member when an application goes down. Each unreachable member takes 7 s, and the minority pauses only afterwards. A node that is partitioned from two others therefore pauses 14 s later than "net_ticktime" suggests, or 7 s later if the second attempt is already under way.
  rabbit_node_monitor:alive_rabbit_nodes/1 | observed
V40-5 The delivery count follows a dead-lettered message
  A message that is dead-lettered from a quorum queue keeps its count of failed deliveries, even through classic queues. The next quorum queue delivers it as redelivered, with that count. In 4.3, the count also applies to that queue's delivery limit.
  rabbit_fifo:annotate_msg/2, rabbit_fifo:maybe_set_msg_delivery_count/2 | observed
V40-6 With Khepri, the majority deletes the transient queues of a lost node
  Before RabbitMQ 4.2, nodes delete the exclusive and other non-durable classic queues of an unreachable node from Khepri, with their bindings. A partitioned node keeps running and applies that deletion when it is back. Its queue processes and their consumers are not notified.
  rabbit_amqqueue:on_node_down/1, rabbit_db_queue:delete_transient/1
`;

/** Hazards of 3.10 that came with mirrors, and went with them. */
export const goneIn40: ReadonlySet<string> = new Set(
  [3, 4, 5, 6, 7, 8, 9, 12, 14, 15, 19, 37, 41, 47, 49, 51, 63, 65, 88, 89, 90, 95, 96, 97, 98, 99].map(
    (number) => `HAZ-${number}`,
  ),
);

/** Hazards whose texts classic queues of 4.0 share with those of 4.3. */
export const otherwiseIn40: ReadonlySet<string> = new Set(
  [1, 2, 10, 18, 33, 45, 48].map((number) => `HAZ-${number}`),
);
