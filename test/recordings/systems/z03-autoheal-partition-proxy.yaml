name: z03-autoheal-partition-proxy
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 12s
cluster_partition_handling: autoheal
proxies: [{ name: lb, check: inter 2000 rise 2 fall 3 }]
exchanges: [{ name: events, type: topic }]
queues:
  - { name: billing.in, type: classic, declare_on: mq1 }
  - { name: stock.in, type: classic, declare_on: mq3 }
  - { name: mailer.in, type: quorum, declare_on: mq2 }
  - { name: ledger.in, type: classic, declare_on: mq1 }
  - { name: search.in, type: stream, declare_on: mq3 }
  - { name: crm.in, type: classic, declare_on: mq1 }
bindings:
  - { source: events, destination: billing.in, routing_key: shop.new }
  - { source: events, destination: stock.in, routing_key: shop.new }
  - { source: events, destination: mailer.in, routing_key: billing.done }
  - { source: events, destination: ledger.in, routing_key: billing.done }
  - { source: events, destination: search.in, routing_key: signup.new }
  - { source: events, destination: crm.in, routing_key: signup.new }
policies:
  - { name: ha, pattern: "^(stock[.]in|ledger[.]in)$", definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - { name: shop, publish: { exchange: events, routing_key: shop.new, via: lb, rate: 2/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: billing, count: 2, service: { queue: billing.in, via: lb, prefetch: 10, processing_time: 40ms, heartbeat: 5s, publish: { exchange: events, routing_key: billing.done, confirms: true } } }
  - { name: stock, consume: { queue: stock.in, via: lb, prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: mailer, consume: { queue: mailer.in, via: lb, prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: ledger, consume: { queue: ledger.in, via: [mq3, mq2, mq1], prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: signup, publish: { exchange: events, routing_key: signup.new, via: lb, rate: 2/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: search, consume: { queue: search.in, via: lb, prefetch: 10, processing_time: 20ms, heartbeat: 5s } }
  - { name: crm, consume: { queue: crm.in, via: lb, prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
chaos:
  - { at: 11031ms, partition: [mq1], for: 23s }
settle: 15s
