name: z01-ignore-partition-proxy
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 12s
cluster_partition_handling: ignore
proxies: [{ name: lb, check: inter 2000 rise 2 fall 3 }]
exchanges: [{ name: events, type: topic }]
queues:
  - { name: billing.in, type: classic, declare_on: mq3 }
  - { name: stock.in, type: quorum, declare_on: mq3 }
  - { name: mailer.in, type: classic, declare_on: mq2 }
  - { name: ledger.in, type: classic, declare_on: mq2 }
  - { name: search.in, type: stream, declare_on: mq2 }
  - { name: crm.in, type: classic, declare_on: mq3 }
bindings:
  - { source: events, destination: billing.in, routing_key: shop.new }
  - { source: events, destination: stock.in, routing_key: shop.new }
  - { source: events, destination: mailer.in, routing_key: billing.done }
  - { source: events, destination: ledger.in, routing_key: billing.done }
  - { source: events, destination: search.in, routing_key: signup.new }
  - { source: events, destination: crm.in, routing_key: signup.new }
policies:
  - { name: ha, pattern: "^(ledger[.]in|crm[.]in)$", definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - { name: shop, publish: { exchange: events, routing_key: shop.new, via: [mq3, mq2, mq1], rate: 2/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: billing, service: { queue: billing.in, via: lb, prefetch: 10, processing_time: 20ms, heartbeat: 5s, publish: { exchange: events, routing_key: billing.done, confirms: true } } }
  - { name: stock, count: 2, consume: { queue: stock.in, via: lb, prefetch: 10, processing_time: 20ms, heartbeat: 5s } }
  - { name: mailer, count: 2, consume: { queue: mailer.in, via: lb, prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: ledger, consume: { queue: ledger.in, via: lb, prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: signup, publish: { exchange: events, routing_key: signup.new, via: lb, rate: 3/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: search, consume: { queue: search.in, via: lb, prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: crm, consume: { queue: crm.in, via: lb, prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
chaos:
  - { at: 13882ms, partition: [mq2], for: 26s }
settle: 15s
