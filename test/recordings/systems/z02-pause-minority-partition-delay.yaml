name: z02-pause-minority-partition-delay
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 12s
cluster_partition_handling: pause_minority
exchanges: [{ name: events, type: topic }]
queues:
  - { name: billing.in, type: classic, declare_on: mq1 }
  - { name: stock.in, type: classic, declare_on: mq3 }
  - { name: mailer.in, type: stream, declare_on: mq1 }
  - { name: ledger.in, type: classic, declare_on: mq1 }
  - { name: search.in, type: classic, declare_on: mq3 }
  - { name: reminder.wait, type: classic, declare_on: mq2, arguments: { x-message-ttl: 3000, x-dead-letter-exchange: events, x-dead-letter-routing-key: reminder.due } }
  - { name: reminder.in, type: classic, declare_on: mq3 }
bindings:
  - { source: events, destination: billing.in, routing_key: shop.new }
  - { source: events, destination: stock.in, routing_key: shop.new }
  - { source: events, destination: mailer.in, routing_key: billing.done }
  - { source: events, destination: ledger.in, routing_key: billing.done }
  - { source: events, destination: search.in, routing_key: signup.new }
  - { source: events, destination: reminder.wait, routing_key: signup.new }
  - { source: events, destination: reminder.in, routing_key: reminder.due }
policies:
  - { name: ha, pattern: "^(billing[.]in|reminder[.]wait)$", definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - { name: shop, publish: { exchange: events, routing_key: shop.new, via: [mq1, mq3, mq2], rate: 3/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: billing, service: { queue: billing.in, via: [mq3, mq1, mq2], prefetch: 10, processing_time: 5ms, heartbeat: 5s, publish: { exchange: events, routing_key: billing.done, confirms: true } } }
  - { name: stock, consume: { queue: stock.in, via: [mq3, mq1, mq2], prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: mailer, consume: { queue: mailer.in, via: [mq1, mq2, mq3], prefetch: 10, processing_time: 20ms, heartbeat: 5s } }
  - { name: ledger, count: 2, consume: { queue: ledger.in, via: [mq2, mq3, mq1], prefetch: 10, processing_time: 20ms, heartbeat: 5s } }
  - { name: signup, publish: { exchange: events, routing_key: signup.new, via: [mq2, mq3, mq1], rate: 3/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: search, count: 2, consume: { queue: search.in, via: [mq1, mq2, mq3], prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: reminder, consume: { queue: reminder.in, via: [mq1, mq3, mq2], prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
chaos:
  - { at: 11173ms, partition: [mq3], for: 26s }
settle: 15s
