# yaml-language-server: $schema=../scenario.schema.json
name: single-active-cancel
description: >-
  On RabbitMQ 3.10.8, a single active consumer cancels while messages are waiting (BRK-38, observed on a real
  broker). The queue picks a successor but delivers nothing. The next publish finds an idle consumer and a non-empty
  queue, which violates an assertion: the queue process crashes, restarts from disk and cancels its consumers
  (MIR-50). With automatic acknowledgements there is no crash, but new messages overtake the waiting ones, which are
  stuck until the cancelling channel closes. Spring's listener container cancels when it stops, and closes the
  channel slightly later.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: crashes, durable: true, arguments: { x-single-active-consumer: true } }
  - { name: overtakes, durable: true, arguments: { x-single-active-consumer: true } }

workloads:
  - { name: shop, publish: { routing_key: [crashes, overtakes], rate: 40/s, messages: 400, start: 1s, confirms: true } }
  - { name: stops, consume: { queue: crashes, client: spring, prefetch: 1, processing_time: 100ms, start: 100ms, stop: 5s } }
  - { name: successor, consume: { queue: crashes, prefetch: 10, start: 500ms } }
  - { name: also-stops, consume: { queue: overtakes, client: spring, prefetch: 1, processing_time: 100ms, start: 100ms, stop: 5s } }
  - { name: automatic, consume: { queue: overtakes, ack: auto, start: 500ms } }
settle: 8s

expect:
  messages: { confirmed_lost: 0 }
  workloads:
    successor: { delivered: { min: 150 }, redelivered: { min: 30 } }
    automatic: { delivered: { min: 155, max: 165 }, delivered_out_of_order: { min: 35 } }
  timeline:
    - { event: consumer_cancelled, workload: successor, queue: crashes, count: 1, after: 5s }
