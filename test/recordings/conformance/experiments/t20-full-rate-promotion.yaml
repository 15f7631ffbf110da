name: t20-full-rate-promotion
description: "The leader is killed at 2,000 messages per second, checking that every publish is answered (MIR-37, HAZ-49)."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit3, rate: 2000/s, start: 1s, stop: 9s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit2, prefetch: 200, start: 1s } }
chaos:
  - { at: 5s, kill: rabbit1 }
settle: 15s
