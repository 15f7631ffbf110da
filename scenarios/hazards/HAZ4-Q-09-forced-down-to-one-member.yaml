# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-09-forced-down-to-one-member
description: >-
  HAZ4-Q-9. Two of a queue's three members are permanently lost just after the third was partitioned. An operator force-shrinks
  the queue to the third member. It is available again immediately, but without the messages that the other two confirmed in
  the meantime. With five members, a majority survives, and the partitioned member has caught up by the time it is needed.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 3 } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 50/s, start: 1s, stop: 12s, confirms: true } }

chaos:
  - { at: 5s, cut: [rabbit1, rabbit3], for: 9s }
  - { at: 13s, kill: [rabbit1, rabbit2] }
  - at: 30s
    rabbitmqctl: eval 'rabbit_quorum_queue:force_shrink_member_to_current_member(<<"/">>, <<"orders">>).'
    on: rabbit3
settle: 30s
matrix:
  queues.orders.arguments.x-quorum-initial-group-size: [3, 5]

expect:
  hazard: { id: HAZ4-Q-9, outcome: lost, cells: { queues.orders.arguments.x-quorum-initial-group-size: 3 } }
  other_damage: any
