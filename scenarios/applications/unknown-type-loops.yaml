# yaml-language-server: $schema=../scenario.schema.json
name: unknown-type-loops
description: >-
  A Spring listener has no method for one type of message, so it throws, and the container requeues by default. Those
  few messages are redelivered endlessly; the others are processed, and nothing is lost. Stop requeueing failed
  messages, and keep them in a dead-letter queue.

rabbitmq: "3.11"
nodes: [rabbit1]
queues: [{ name: bookings }]

workloads:
  - { name: desk, publish: { client: spring-boot, routing_key: bookings, rate: 5/s, stop: 30s } }
  - { name: planner, consume: { client: spring-boot, queue: bookings, processing_time: 10ms, poison: 2% } }

expect:
  processed: 147
  stuck: 3
  not_recovered: any
