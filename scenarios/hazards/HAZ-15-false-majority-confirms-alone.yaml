# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-15-false-majority-confirms-alone
description: >-
  HAZ-15. With `pause_minority`, rabbit1 loses the link to its only mirror on rabbit2, and a few seconds later the link
  to rabbit3. In between, it still sees a majority and confirms messages that only it holds. Then it pauses (PAR-12),
  and the mirror that has been promoted has none of them. With a mirror on every node, confirms wait for the third
  node.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: pause_minority
policies:
  - { name: replicas, pattern: "^ha\\.", definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2], ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, start: 500ms, stop: 18s, confirms: true } }

chaos:
  - { at: 2s, cut: [rabbit1, rabbit2], for: 9s }
  - { at: 5s, cut: [rabbit1, rabbit3], for: 6s }
settle: 15s
matrix:
  policies.replicas.definition.ha-params: [[rabbit1, rabbit2], [rabbit1, rabbit2, rabbit3]]

expect:
  hazard:
    id: HAZ-15
    rule: PAR-12
    outcome: lost
    cells: { policies.replicas.definition.ha-params: [rabbit1, rabbit2] }
  other_damage: any
