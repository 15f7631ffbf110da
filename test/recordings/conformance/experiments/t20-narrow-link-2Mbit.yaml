name: t20-narrow-link-2Mbit
description: "A mirror synchronises over a 2 Mbit/s link, with net_ticktime 1 s (NET-2)."
nodes: [rabbit1, rabbit2]
net_ticktime: 1s
links:
  - { between: [rabbit1, rabbit2], bandwidth: 2Mbit }
policies:
  - { name: ha, pattern: "^ha\\.", definition: { ha-mode: nodes, ha-params: [rabbit1], ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: load, publish: { routing_key: ha.q, via: rabbit1, rate: 300/s, messages: 600, body: 1kB, start: 500ms, confirms: true } }
chaos:
  - { at: 6s, rabbitmqctl: "set_policy ha '^ha\\.' '{\"ha-mode\":\"all\",\"ha-sync-mode\":\"automatic\"}'", on: rabbit1 }
settle: 14s
