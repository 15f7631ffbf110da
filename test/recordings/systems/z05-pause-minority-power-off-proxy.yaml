name: z05-pause-minority-power-off-proxy
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 12s
cluster_partition_handling: pause_minority
proxies: [{ name: lb, check: inter 2000 rise 2 fall 3 }]
exchanges: [{ name: events, type: topic }]
queues:
  - { name: billing.in, type: classic, declare_on: mq1 }
  - { name: stock.in, type: quorum, declare_on: mq1 }
  - { name: mailer.in, type: classic, declare_on: mq2 }
  - { name: ledger.in, type: quorum, declare_on: mq3 }
  - { name: search.in, type: quorum, declare_on: mq3 }
  - { name: crm.in, type: classic, declare_on: mq3 }
bindings:
  - { source: events, destination: billing.in, routing_key: shop.new }
  - { source: events, destination: stock.in, routing_key: shop.new }
  - { source: events, destination: mailer.in, routing_key: billing.done }
  - { source: events, destination: ledger.in, routing_key: billing.done }
  - { source: events, destination: search.in, routing_key: signup.new }
  - { source: events, destination: crm.in, routing_key: signup.new }
policies:
  - { name: ha, pattern: "^(billing[.]in|crm[.]in)$", definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - { name: shop, publish: { exchange: events, routing_key: shop.new, via: lb, rate: 3/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: billing, service: { queue: billing.in, via: lb, prefetch: 10, processing_time: 40ms, heartbeat: 5s, publish: { exchange: events, routing_key: billing.done, confirms: true } } }
  - { name: stock, consume: { queue: stock.in, via: [mq3, mq2, mq1], prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: mailer, count: 2, consume: { queue: mailer.in, via: lb, prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
  - { name: ledger, consume: { queue: ledger.in, via: lb, prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: signup, publish: { exchange: events, routing_key: signup.new, via: [mq2, mq1, mq3], rate: 3/s, start: 1s, stop: 55s, confirms: true, heartbeat: 5s } }
  - { name: search, count: 2, consume: { queue: search.in, via: [mq2, mq1, mq3], prefetch: 10, processing_time: 5ms, heartbeat: 5s } }
  - { name: crm, consume: { queue: crm.in, via: [mq1, mq3, mq2], prefetch: 10, processing_time: 40ms, heartbeat: 5s } }
chaos:
  - { at: 11422ms, power_off: mq2, for: 23s }
settle: 15s
