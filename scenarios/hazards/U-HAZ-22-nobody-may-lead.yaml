# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-22-nobody-may-lead
description: >-
  U-HAZ-22. One of three nodes is upgraded, and the leader of a busy queue is killed next. The remaining old member is
  lagging because of a narrow link, and will not vote for the upgraded one (U-33), so the queue has no leader until the
  killed node is back. If no member is lagging, the old member is elected immediately.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 100/s, stop: 45s, confirms: true } }

chaos:
  - { at: 2s, upgrade: rabbit1, to: "4.2" }
  - { at: 12s, throttle: { between: [rabbit2, rabbit3], bandwidth: 100kbit } }
  - { at: 20s, kill: rabbit3 }
  - { at: 35s, start: rabbit3, to: "4.2" }
settle: 10s
matrix:
  chaos.1.throttle.bandwidth: [100kbit, 1Gbit]

expect:
  hazard:
    id: U-HAZ-22
    rule: U-33
    cells: { chaos.1.throttle.bandwidth: 100kbit }
    shows:
      availability: { longest_without_confirm: "> 10" }
  other_damage: any
