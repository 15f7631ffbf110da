# yaml-language-server: $schema=../scenario.schema.json
name: dead-letters-fill-their-queue
description: >-
  With dead-letter-strategy at-least-once, dead letters can fill the queue in which they died (QQ-25). A dead letter
  that the target does not accept stays in the source and counts against its limit. Here the target accepts five, and
  twenty more fill the source. The source lets one more through before all publishers know. Then it refuses every
  publish, although it has no ready message. A real broker also confirmed 26 and refused 34. With at-most-once the
  publishers would notice nothing, and all but five messages would be lost.

nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - name: work
    durable: true
    declare_on: rabbit1
    arguments:
      x-queue-type: quorum
      x-message-ttl: 500
      x-max-length: 20
      x-overflow: reject-publish
      x-dead-letter-exchange: ""
      x-dead-letter-routing-key: dead
      x-dead-letter-strategy: at-least-once
  - { name: dead, durable: true, declare_on: rabbit1, arguments: { x-max-length: 5, x-overflow: reject-publish } }

workloads:
  - { name: till, publish: { routing_key: work, via: rabbit2, rate: 10/s, messages: 60, start: 1s, stop: 8s, confirms: true } }

settle: 5s

expect:
  messages: { published: 60, confirmed: 26, nacked: 34, dead_lettered: 5, drained: 5, confirmed_lost: 0, unconfirmed_lost: 34 }
  at:
    - { time: end, queues: { work: { messages_ready: 0, messages_dlx: 21 } } }
  timeline:
    - { event: message_lost, queue: work, hazard: HAZ-66, rule: QQ-15, count: 34 }
