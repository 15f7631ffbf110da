/** B4: channels and consumers of 4.3. */
export const b4 = `
B4-8 Global prefetch is applied per consumer
  The broker still accepts "basic.qos" with "global", but applies the limit separately to each consumer that is created afterwards, unless "global_qos" is permitted in the configuration.
  rabbit_channel:handle_method/3 (basic.qos) | observed | replaces BRK-29
B4-10 Channels have no consumer timeout
  Quorum queues enforce the acknowledgement timeout themselves. A consumer of a classic queue can hold a message indefinitely.
  rabbit_channel:handle_info/2 (tick) | observed | replaces BRK-35
B4-12 A direct reply is never stored
  A message for "amq.rabbitmq.reply-to" goes straight to the requester's channel, on any node. If that channel is gone, the message is confirmed and not returned, even if it is mandatory.
  rabbit_volatile_queue:deliver/3 | observed
B4-13 An "x-death" header set by a client is ignored
  The broker treats an "x-death" header from a client like any other header. When the message is dead-lettered, the broker replaces it and starts counting from one.
  mc:record_death/3, mc_amqpl:deaths_to_headers/2 | observed
B4-18 A deleted exchange stays in hash rings
  In RabbitMQ 4.3.0 to 4.3.5, deleting an exchange removes the bindings that lead to it without notifying their source exchanges. So a consistent-hash exchange keeps the buckets of the deleted exchange, and their messages are unroutable. Deleted queues are not affected.
  rabbit_db_exchange:delete/2; rabbitmq-server issue 17255 | documented
`;
