name: z09-khepri-power-off-delay
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 12s
exchanges: [{ name: events, type: topic }]
queues:
  - { name: billing.in, type: classic, declare_on: mq3 }
  - { name: stock.in, type: quorum, declare_on: mq1 }
  - { name: mailer.in, type: classic, declare_on: mq2 }
  - { name: ledger.in, type: stream, declare_on: mq3 }
  - { name: search.in, type: stream, declare_on: mq1 }
  - { name: reminder.wait, type: quorum, declare_on: mq1, arguments: { x-message-ttl: 3000, x-dead-letter-exchange: events, x-dead-letter-routing-key: reminder.due } }
  - { name: reminder.in, type: classic, declare_on: mq1 }
bindings:
  - { source: events, destination: billing.in, routing_key: shop.new }
  - { source: events, destination: stock.in, routing_key: shop.new }
  - { source: events, destination: mailer.in, routing_key: billing.done }
  - { source: events, destination: ledger.in, routing_key: billing.done }
  - { source: events, destination: search.in, routing_key: signup.new }
  - { source: events, destination: reminder.wait, routing_key: signup.new }
  - { source: events, destination: reminder.in, routing_key: reminder.due }
workloads:
  - { name: shop, publish: { exchange: events, routing_key: shop.new, via: [mq2, mq1, mq3], rate: 3/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: billing, count: 2, service: { queue: billing.in, via: [mq2, mq3, mq1], prefetch: 10, processing_time: 20ms, heartbeat: 5s, publish: { exchange: events, routing_key: billing.done, confirms: true } } }
  - { name: stock, consume: { queue: stock.in, via: [mq3, mq1, mq2], prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: mailer, consume: { queue: mailer.in, via: [mq3, mq1, mq2], prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: ledger, consume: { queue: ledger.in, via: [mq1, mq2, mq3], prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: signup, publish: { exchange: events, routing_key: signup.new, via: [mq3, mq1, mq2], rate: 3/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: search, consume: { queue: search.in, via: [mq3, mq1, mq2], prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: reminder, count: 2, consume: { queue: reminder.in, via: [mq1, mq2, mq3], prefetch: 10, processing_time: 20ms, heartbeat: 5s } }
chaos:
  - { at: 13362ms, power_off: mq2, for: 24s }
settle: 15s
