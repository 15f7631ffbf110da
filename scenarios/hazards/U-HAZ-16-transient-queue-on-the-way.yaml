# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-16-transient-queue-on-the-way
description: >-
  U-HAZ-16. An application declares a transient queue that is not exclusive, as Celery does. 4.2 accepts the queue, but
  4.3 refuses it and closes the connection (C4-21). 4.3.0 to 4.3.5 do not even start while such a queue exists. 4.3.6
  starts, and was seen to permit new ones. All versions accept a durable queue.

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
