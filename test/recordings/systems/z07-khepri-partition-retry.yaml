name: z07-khepri-partition-retry
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 12s
exchanges: [{ name: events, type: topic }]
queues:
  - { name: billing.in, type: classic, declare_on: mq1 }
  - { name: stock.in, type: quorum, declare_on: mq2 }
  - { name: mailer.in, type: quorum, declare_on: mq3 }
  - { name: ledger.in, type: classic, declare_on: mq1 }
  - { name: search.in, type: stream, declare_on: mq2 }
  - { name: crm.in, type: classic, declare_on: mq2, arguments: { x-dead-letter-exchange: events, x-dead-letter-routing-key: crm.failed } }
  - { name: crm.wait, type: quorum, declare_on: mq3, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: events, x-dead-letter-routing-key: crm.again } }
bindings:
  - { source: events, destination: billing.in, routing_key: shop.new }
  - { source: events, destination: stock.in, routing_key: shop.new }
  - { source: events, destination: mailer.in, routing_key: billing.done }
  - { source: events, destination: ledger.in, routing_key: billing.done }
  - { source: events, destination: search.in, routing_key: signup.new }
  - { source: events, destination: crm.in, routing_key: signup.new }
  - { source: events, destination: crm.wait, routing_key: crm.failed }
  - { source: events, destination: crm.in, routing_key: crm.again }
workloads:
  - { name: shop, publish: { exchange: events, routing_key: shop.new, via: [mq3, mq1, mq2], rate: 3/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: billing, service: { queue: billing.in, via: [mq1, mq3, mq2], prefetch: 10, processing_time: 5ms, heartbeat: 5s, publish: { exchange: events, routing_key: billing.done, confirms: true } } }
  - { name: stock, consume: { queue: stock.in, via: [mq2, mq1, mq3], prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: mailer, count: 2, consume: { queue: mailer.in, via: [mq3, mq1, mq2], prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: ledger, consume: { queue: ledger.in, via: [mq2, mq3, mq1], prefetch: 10, processing_time: 20ms, heartbeat: 5s } }
  - { name: signup, publish: { exchange: events, routing_key: signup.new, via: [mq2, mq1, mq3], rate: 2/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: search, consume: { queue: search.in, via: [mq3, mq1, mq2], prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: crm, consume: { queue: crm.in, via: [mq3, mq2, mq1], prefetch: 10, processing_time: 5ms, heartbeat: 5s, fail_first: 1 } }
chaos:
  - { at: 13281ms, partition: [mq1], for: 26s }
settle: 15s
