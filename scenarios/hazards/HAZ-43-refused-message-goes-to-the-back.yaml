# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-43-refused-message-goes-to-the-back
description: >-
  HAZ-43. A consumer rejects a message with requeue, and a quorum queue without a delivery limit moves it to the
  back (QQ-23), so it is processed after messages that were published later. With a delivery limit, it goes to the
  front.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: limit, pattern: "^orders$", definition: { delivery-limit: 100 } }
queues:
  - { name: orders, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 200/s, messages: 100, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit1, prefetch: 1, start: 3s, fail: 10%, requeue: true } }

settle: 5s
matrix:
  policies.limit.pattern: ["^other$", "^orders$"]

expect:
  hazard:
    id: HAZ-43
    rule: QQ-23
    cells: { policies.limit.pattern: "^other$" }
    shows:
      causes: [{ hazard: HAZ-34, rule: QQ-23 }]
  other_damage: any
