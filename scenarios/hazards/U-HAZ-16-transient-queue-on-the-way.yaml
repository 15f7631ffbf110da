# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-16-transient-queue-on-the-way
description: >-
  U-HAZ-16. An application declares a transient non-exclusive queue, as Celery does. RabbitMQ 4.2 accepts it, but 4.3
  closes the connection (C4-21), and 4.3.0 to 4.3.5 do not even boot while such a queue exists. Version 4.3.6 boots, and
  was observed to permit new ones. Durable queues work on all versions.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: worker, consume: { queue: celery, via: rabbit1, declare: { durable: false } } }

chaos:
  - { at: 3s, upgrade: rabbit1, to: "4.3" }
settle: 10s
matrix:
  workloads.worker.consume.declare.durable: [false, true]

expect:
  hazard:
    id: U-HAZ-16
    rule: C4-21
    cells: { workloads.worker.consume.declare.durable: false }
    shows:
      timeline: [{ event: connection_lost, workload: worker, code: 541 }]
  other_damage: any
