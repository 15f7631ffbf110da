name: t21-haproxy-shutdown-sessions
description: "HAProxy with shutdown-sessions disconnects the clients of a node that loses power."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit2 }
proxies:
  - { name: lb, balance: roundrobin, check: inter 1000 rise 2 fall 3 on-marked-down shutdown-sessions }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: ha.q, via: lb, rate: 40/s, start: 1s, stop: 32s, confirms: true, republish_unconfirmed: true, heartbeat: 60s } }
  - { name: pub2, publish: { exchange: "", routing_key: ha.q, via: lb, rate: 40/s, start: 1100ms, stop: 32s, confirms: true, republish_unconfirmed: true, heartbeat: 60s } }
  - { name: con1, consume: { queue: ha.q, via: lb, prefetch: 20, ack: manual, processing_time: 5ms, start: 1200ms, heartbeat: 60s } }
chaos:
  - { at: 8s, power_off: rabbit1 }
settle: 12s
