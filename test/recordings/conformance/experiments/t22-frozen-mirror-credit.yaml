name: t22-frozen-mirror-credit
description: "A briefly frozen mirror stalls a fast publisher through flow control."
nodes: [rabbit1, rabbit2]
net_ticktime: 60s
policies:
  - { name: ha-all, pattern: "^ha", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
  - { name: alone, durable: true, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: ha.q, via: rabbit1, rate: 200/s, messages: 2000, start: 1s, confirms: true, body: 1kB } }
  - { name: beside, publish: { routing_key: alone, via: rabbit1, rate: 20/s, messages: 200, start: 1s, confirms: true } }
  - { name: stock, consume: { queue: ha.q, via: rabbit1, prefetch: 50 } }
chaos:
  - { at: 4s, freeze: rabbit2, for: 6s }
settle: 8s
