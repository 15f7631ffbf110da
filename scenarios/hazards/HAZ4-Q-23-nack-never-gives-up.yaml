# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-23-nack-never-gives-up
description: >-
  HAZ4-Q-23. A consumer cannot process one order, and requeues it with `basic.nack`, as Spring's listener containers do
  for synchronous listeners (spring-amqp issue 3507). A 4.3 quorum queue does not count a nack as a failed delivery
  (Q4-27), so the delivery limit never applies, and the order is redelivered endlessly, at full speed and ahead of all
  others. With `basic.reject`, it is dropped after its 21st delivery.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: rest, pattern: "^orders$", definition: { dead-letter-exchange: graveyard } }
exchanges:
  - { name: graveyard, type: fanout }
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: dead, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
bindings:
  - { source: graveyard, destination: dead }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, messages: 1, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit1, prefetch: 1, processing_time: 1ms, fail: 100%, requeue: true, refuse_with: nack } }

settle: 10s
matrix:
  workloads.worker.consume.refuse_with: [nack, reject]

expect:
  hazard:
    id: HAZ4-Q-23
    rule: Q4-27
    cells: { workloads.worker.consume.refuse_with: nack }
    shows:
      workloads: { worker: { delivered: { min: 1000 } } }
      messages: { dropped_by_delivery_limit: 0 }
  other_damage: any
