name: t20-late-acks
description: "A late mirror is promoted and receives acknowledgements for earlier deliveries (MIR-39, HAZ-65)."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha, pattern: "^ha\\.", definition: { ha-mode: nodes, ha-params: [rabbit1], ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: first, publish: { routing_key: ha.q, via: rabbit2, rate: 250/s, messages: 500, start: 500ms, confirms: true } }
  - { name: fast, consume: { queue: ha.q, via: rabbit3, prefetch: 50, start: 500ms, stop: 5s } }
  - { name: second, publish: { routing_key: ha.q, via: rabbit2, rate: 20/s, messages: 200, start: 9s, confirms: true } }
  - { name: slow, consume: { queue: ha.q, via: rabbit3, prefetch: 20, processing_time: 200ms, start: 9s, stop: 32s } }
chaos:
  - { at: 5s, rabbitmqctl: "set_policy ha '^ha\\.' '{\"ha-mode\":\"nodes\",\"ha-params\":[\"rabbit1\",\"rabbit2\"],\"ha-sync-mode\":\"automatic\"}'", on: rabbit1 }
  - { at: 14s, kill: rabbit1 }
settle: 4s
