# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-14-what-a-minority-did-unnoticed-is-undone
description: >-
  HAZ-14. Until it detects a partition, which takes `net_ticktime`, a leader in the minority keeps accepting messages.
  It confirms none, because its mirrors do not respond, and discards them after pausing (PAR-10). A publisher that
  republishes unconfirmed messages loses nothing.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - name: till
    publish: { routing_key: ha.q, via: [rabbit1, rabbit2], rate: 20/s, messages: 40, start: 1900ms, confirms: true, republish_unconfirmed: false }

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 8s }
settle: 15s
matrix:
  workloads.till.publish.republish_unconfirmed: [false, true]

expect:
  hazard:
    id: HAZ-14
    rule: [PAR-10, PAR-11]
    outcome: lost
    messages: { min: 30 }
    confirmed: 0
    cells: { workloads.till.publish.republish_unconfirmed: false }
  messages: { confirmed_lost: 0 }
  other_damage: any
