# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-74-dead-letters-in-a-circle
description: >-
  HAZ-74. Messages in a work queue expire into a retry queue, which sends them back after a delay, and the workers are
  down. When a message would reach the same queue again by expiry alone, RabbitMQ detects a cycle and silently drops it,
  although it was confirmed (BRK-40). A message that a worker had rejected would keep cycling. Nothing is lost if the
  retry queue forwards messages to a queue where they can stay.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: work, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: retry } }
  - { name: retry, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
  - { name: parked }

workloads:
  - { name: shop, publish: { routing_key: work, messages: 10, rate: 10/s, confirms: true } }

settle: 12s
matrix:
  queues.retry.arguments.x-dead-letter-routing-key: [work, parked]

expect:
  hazard:
    id: HAZ-74
    rule: BRK-40
    cells: { queues.retry.arguments.x-dead-letter-routing-key: work }
  other_damage: any
