# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-27-dead-letters-are-sent-once
description: >-
  HAZ-27. Expired messages are dead-lettered once, without confirms (BRK-40). They match no binding on the dead-letter
  exchange, so confirmed messages are lost. An alternate exchange on the dead-letter exchange catches them. So does a
  quorum queue with at-least-once dead-lettering, which keeps them until a target queue has confirmed them (QQ-25). A
  policy with that key does not apply to classic queues, so they get the other policy.
rabbitmq: "3.10"
nodes: [rabbit1]
policies:
  - { name: dlx, pattern: "^orders$", definition: { message-ttl: 500, dead-letter-exchange: graveyard } }
  - { name: keep, pattern: "^orders$", priority: 1, definition: { message-ttl: 500, dead-letter-exchange: graveyard, dead-letter-strategy: at-least-once, overflow: reject-publish } }
  - { name: catch, pattern: "^graveyard$", apply-to: exchanges, definition: { alternate-exchange: nobody } }
exchanges:
  - { name: graveyard, type: direct }
  - { name: nobody, type: fanout }
  - { name: last-resort, type: fanout }
queues:
  - { name: orders, arguments: { x-queue-type: classic } }
  - { name: dead }
bindings:
  - { source: graveyard, destination: dead, routing_key: other }
  - { source: last-resort, destination: dead }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 100/s, messages: 50, start: 1s, confirms: true } }

settle: 4s
matrix:
  policies.catch.definition.alternate-exchange: [nobody, last-resort]
  queues.orders.arguments.x-queue-type: [classic, quorum]

expect:
  hazard:
    id: HAZ-27
    rule: BRK-40
    cells: { policies.catch.definition.alternate-exchange: nobody, queues.orders.arguments.x-queue-type: classic }
  other_damage: any
