name: t22-drain-and-rebalance
description: "Maintenance of one node: checks, drain, revive and rebalance."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 15s
policies:
  - { name: ha-all, pattern: "^ha", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.a, durable: true, declare_on: rabbit1 }
  - { name: ha.b, durable: true, declare_on: rabbit1 }
  - { name: ha.c, durable: true, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: [ha.a, ha.b, ha.c], via: [rabbit1, rabbit2], rate: 20/s, start: 1s, stop: 40s, confirms: true, republish_unconfirmed: true } }
  - { name: stock-a, consume: { queue: ha.a, via: [rabbit1, rabbit3], prefetch: 20 } }
chaos:
  - { at: 3s, rabbitmq-queues: check_if_node_is_mirror_sync_critical, on: rabbit1 }
  - { at: 6s, rabbitmq-queues: check_if_node_is_quorum_critical, on: rabbit1 }
  - { at: 9s, rabbitmq-diagnostics: check_alarms, on: rabbit1 }
  - { at: 12s, rabbitmq-upgrade: drain, on: rabbit1 }
  - { at: 17s, rabbitmq-diagnostics: check_port_connectivity, on: rabbit1 }
  - { at: 22s, rabbitmq-upgrade: revive, on: rabbit1 }
  - { at: 27s, rabbitmq-diagnostics: check_port_connectivity, on: rabbit2 }
  - { at: 31s, rabbitmq-queues: rebalance all, on: rabbit1 }
settle: 4s
