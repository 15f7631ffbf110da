# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-34-failing-message-spins
description: >-
  HAZ-34. A consumer rejects a message that it cannot process with requeue, as many frameworks do on an exception. The
  message is redelivered immediately, ahead of all others, in an endless loop (BRK-32). Without requeue, it is delivered
  only once and then dead-lettered.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: orders, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: orders.dead } }
  - { name: orders.dead }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 50/s, messages: 50, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, prefetch: 1, processing_time: 5ms, poison: 2%, requeue: true } }

settle: 5s
matrix:
  workloads.worker.consume.requeue: [true, false]

expect:
  hazard:
    id: HAZ-34
    rule: BRK-32
    outcome: duplicated
    cells: { workloads.worker.consume.requeue: true }
  other_damage: any
