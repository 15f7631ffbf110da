# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-57-cancelled-consumer-that-does-not-know
description: >-
  HAZ-57. A queue is deleted and redeclared, as might happen in a deployment. The broker sends a consumer cancel
  notification (MIR-44), but the consumer ignores it, and stays connected without ever receiving another message. A
  consumer that handles the notification resubscribes.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: orders }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 10/s, start: 6s, stop: 10s, confirms: true } }
  - { name: worker, consume: { queue: orders, resubscribe: false, reconnect: 1s } }

chaos:
  - { at: 2s, amqp: { queue.delete: { queue: orders } }, via: rabbit1 }
  - { at: 2500ms, amqp: { queue.declare: { queue: orders, durable: true } }, via: rabbit1 }
settle: 5s
matrix:
  workloads.worker.consume.resubscribe: [false, true]

expect:
  hazard:
    id: HAZ-57
    cells: { workloads.worker.consume.resubscribe: false }
    shows:
      messages: { delivered: 0, drained: { min: 30 } }
      at: [{ time: 12s, clients: { worker: cancelled } }]
  other_damage: any
