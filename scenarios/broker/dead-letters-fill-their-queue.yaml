# yaml-language-server: $schema=../scenario.schema.json
name: dead-letters-fill-their-queue
description: >-
  With at-least-once dead-lettering, dead-lettered messages can fill up their source queue (QQ-25): those that the
  target does not accept stay there and count towards its length limit. Here the target accepts 5, another 20 fill the
  source, and one more gets in before the publishers are notified. From then on, the source nacks every publish although
  it has no ready messages. A real broker also confirmed 26 and nacked 34. With at-most-once, publishers would notice
  nothing, and all but 5 messages would be lost.
rabbitmq: "3.10"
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
    - { time: before_drain, queues: { work: { messages_ready: 0, messages_dlx: 21 } } }
  timeline:
    - { event: message_lost, queue: work, hazard: HAZ-66, rule: QQ-15, count: 34 }
  other_damage: any
