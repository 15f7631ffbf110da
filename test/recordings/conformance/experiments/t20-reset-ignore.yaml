name: t20-reset-ignore
description: "ignore: one distribution connection is reset on a healthy network (NET-19, PAR-14, HAZ-61)."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, start: 1s, stop: 24s, confirms: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, start: 1s, stop: 24s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit1, prefetch: 10, processing_time: 2ms, start: 1s } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 2ms, start: 1s } }
chaos:
  - { at: 6s, reset: [rabbit1, rabbit2] }
settle: 10s
