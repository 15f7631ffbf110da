# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-07-boot-erases-the-last-copy
description: >-
  HAZ-7. All nodes are down, and the one that stopped last and led the queue is permanently lost. After
  `forget_cluster_node --offline`, the other node boots as the leader with its own replica (CLU-20). After `force_boot`,
  it still considers the lost node the leader, and erases its replica (MIR-49).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true } }

chaos:
  - { at: 4s, rabbitmqctl: "stop", on: rabbit2 }
  - { at: 8s, rabbitmqctl: "stop", on: rabbit1 } # never comes back
  - { at: 12s, rabbitmqctl: "force_boot", on: rabbit2 }
  - { at: 15s, start: rabbit2 }
settle: 12s
matrix:
  chaos.2.rabbitmqctl: ["force_boot", "forget_cluster_node --offline rabbit1"]

expect:
  hazard:
    id: HAZ-7
    rule: MIR-49
    messages: 100
    confirmed: 100
    cells: { chaos.2.rabbitmqctl: "force_boot" }
  messages: { confirmed: 100 }
  other_damage: any
