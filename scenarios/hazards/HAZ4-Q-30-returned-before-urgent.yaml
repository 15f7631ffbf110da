# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-30-returned-before-urgent
description: >-
  HAZ4-Q-30. A consumer prefetches 100 letters and crashes. They are requeued ahead of all other messages, regardless of
  priority (Q4-26), so 10 urgent alarms have to wait until the last letter is delivered. With a prefetch of 1, only one
  message is requeued.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: post, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: letters, publish: { routing_key: post, via: rabbit1, rate: 100/s, messages: 100, start: 1s, priority: 0, confirms: true } }
  - { name: alarms, publish: { routing_key: post, via: rabbit1, rate: 100/s, messages: 10, start: 4s, priority: 9, confirms: true } }
  - { name: postman, consume: { queue: post, via: rabbit2, prefetch: 100, processing_time: 50ms, start: 3s, reconnect: 2s } }

chaos:
  - { at: 3500ms, kill_client: postman }
settle: 15s
matrix:
  workloads.postman.consume.prefetch: [100, 1]

expect:
  hazard:
    id: HAZ4-Q-30
    rule: Q4-26
    cells: { workloads.postman.consume.prefetch: 100 }
    shows:
      queues: { post: { delivered_ahead_of_urgent: "> 50" } }
  other_damage: any
