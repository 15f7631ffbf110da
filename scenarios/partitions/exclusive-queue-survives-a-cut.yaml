# yaml-language-server: $schema=../scenario.schema.json
name: exclusive-queue-survives-a-cut
description: >-
  A service reads its answers from an exclusive queue, and its node is cut off for 40 seconds. RabbitMQ 4.3 keeps the
  queue while the node is away (K-31). The caller is refused meanwhile, and afterwards everything works again. 3.10
  deletes the queue on the other side, so the service stays connected and never gets an answer again (`--set
  rabbitmq=3.10`). 4.0 and 4.1 with Khepri did the same (rabbitmq-server issue 12597).

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s

workloads:
  - { name: caller, publish: { routing_key: answers, via: rabbit1, rate: 10/s, messages: 900, start: 2s, confirms: true, mandatory: true } }
  - { name: service, consume: { queue: answers, via: rabbit3, declare: { exclusive: true, durable: false } } }

chaos:
  - { at: 5s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 40s }
settle: 60s

expect:
  messages: { confirmed_lost: 0, returned: 0, delivered: "> 450" }
  at: [{ time: before_drain, clients: { service: connected } }]
  timeline:
    - { event: consumer_cancelled, workload: service, never: true }
    - { event: connection_lost, never: true }
