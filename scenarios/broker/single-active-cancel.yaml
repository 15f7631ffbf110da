# yaml-language-server: $schema=../scenario.schema.json
name: single-active-cancel
description: >-
  In RabbitMQ 3.10.8 the active consumer of a queue with x-single-active-consumer cancels while messages wait (BRK-38,
  found on a real broker). The queue chooses a successor but delivers nothing. The next publish meets a free consumer
  and a queue that is not empty, which the queue process takes for impossible. The process crashes and restarts from
  disk, and its consumers are cancelled (MIR-50). With automatic acks there is no crash. New messages then overtake the
  waiting messages, which stay until the channel that cancelled closes. Spring's container cancels when it stops, and
  closes a little later.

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
    automatic: { delivered: { min: 155, max: 165 }, out_of_order: { min: 35 } }
  timeline:
    - { event: consumer_cancelled, workload: successor, queue: crashes, count: 1, after: 5s }
