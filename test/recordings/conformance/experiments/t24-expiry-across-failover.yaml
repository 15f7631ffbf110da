name: t24-expiry-across-failover
description: "Message TTL and dead-lettering in a mirrored queue across a leader failure and a partition."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1, arguments: { x-message-ttl: 6000, x-dead-letter-exchange: "", x-dead-letter-routing-key: ha.dead } }
  - { name: ha.dead, durable: true, declare_on: rabbit3 }
workloads:
  - { name: pub, publish: { routing_key: ha.q, via: rabbit2, rate: 40/s, start: 1s, stop: 34s, confirms: true } }
chaos:
  - { at: 9s, kill: rabbit1 }
  - { at: 18s, cut: [rabbit2, rabbit3], for: 12s }
settle: 10s
