# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-31-letters-wait-for-ever
description: >-
  HAZ4-Q-31. A consumer processes 40 messages/s, and high-priority alarms arrive at 45/s. While any alarm is
  waiting, no low-priority letter is delivered (Q4-25), however old it is. With one queue for each kind, neither is
  starved.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: post, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: alarms, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: alarm, publish: { routing_key: post, via: rabbit1, rate: 45/s, start: 1s, stop: 40s, priority: 9, confirms: true } }
  - { name: letter, publish: { routing_key: post, via: rabbit1, rate: 1/s, start: 5s, stop: 35s, priority: 0, confirms: true } }
  - { name: postman, consume: { queue: [post, alarms], via: rabbit2, prefetch: 1, processing_time: 25ms } }

settle: 1s
matrix:
  workloads.alarm.publish.routing_key: [post, alarms]

expect:
  hazard:
    id: HAZ4-Q-31
    rule: Q4-25
    cells: { workloads.alarm.publish.routing_key: post }
    shows:
      workloads: { letter: { published: "> 25", drained: "= published" } }
  other_damage: any
