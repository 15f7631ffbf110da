name: t22-haproxy-dies
description: "HAProxy itself is killed and restarted."
nodes: [rabbit1, rabbit2]
net_ticktime: 15s
policies:
  - { name: ha-all, pattern: "^ha", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
proxies:
  - { name: lb, balance: leastconn, check: inter 2000 rise 2 fall 3 }
workloads:
  - { name: shop, publish: { routing_key: ha.q, via: lb, rate: 20/s, start: 1s, stop: 18s, confirms: true, republish_unconfirmed: true } }
  - { name: store, publish: { routing_key: ha.q, via: lb, rate: 20/s, start: 1200ms, stop: 18s, confirms: true, republish_unconfirmed: true } }
  - { name: warehouse, consume: { queue: ha.q, via: lb, prefetch: 20, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 6s, kill: lb }
  - { at: 10500ms, start: lb }
settle: 6s
