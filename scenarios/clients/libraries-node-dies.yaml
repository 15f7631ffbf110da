# yaml-language-server: $schema=../scenario.schema.json
name: libraries-node-dies
description: >-
  The node that all clients are connected to is killed, and each client has the addresses of the others. The amqplib
  publisher reconnects after 1 s. The Java publisher waits 5 s before trying all addresses (CLI-4), and its publishes
  fail in the meantime. Spring's RabbitTemplate reconnects on its next publish, tries the whole list at once, and misses
  almost nothing (CLI-12). The amqplib consumer recovers after 1 s, Spring's container within 1 s (CLI-11), and the Java
  consumer after 5 s. The 250 messages that the container held are redelivered.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.amqplib, durable: true, declare_on: rabbit2 }
  - { name: ha.java, durable: true, declare_on: rabbit2 }
  - { name: ha.spring, durable: true, declare_on: rabbit2 }

workloads:
  - { name: amqplib-out, publish: { routing_key: ha.amqplib, via: [rabbit1, rabbit2, rabbit3], rate: 40/s, start: 1s, stop: 30s, confirms: true } }
  - { name: java-out, publish: { client: java, routing_key: ha.java, via: rabbit1, rate: 40/s, start: 1s, stop: 30s, confirms: true } }
  - { name: spring-out, publish: { client: spring, routing_key: ha.spring, via: [rabbit1, rabbit2, rabbit3], rate: 40/s, start: 1s, stop: 30s, confirms: true } }
  - { name: amqplib-in, consume: { queue: ha.amqplib, via: [rabbit1, rabbit2, rabbit3], prefetch: 10, processing_time: 40ms } }
  - { name: java-in, consume: { client: java, queue: ha.java, via: rabbit1, prefetch: 10 } }
  - { name: spring-in, consume: { client: spring, queue: ha.spring, via: [rabbit1, rabbit2, rabbit3], processing_time: 50ms } }

chaos:
  - { at: 15s, kill: rabbit1 }
  - { at: 17s, start: rabbit1 }
settle: 60s

expect:
  messages: { confirmed_lost: 0, drained: 0 }
  workloads:
    amqplib-out: { skipped_while_disconnected: { min: 35, max: 45 } }
    java-out: { skipped_while_disconnected: { min: 190 } }
    spring-out: { skipped_while_disconnected: { max: 3 } }
    spring-in: { redelivered: { min: 100, max: 250 } }
  timeline:
    - { event: connection_opened, workload: spring-out, node: rabbit2, count: 1, after: 15s, before: 15100ms }
    - { event: connection_opened, workload: amqplib-out, node: rabbit2, count: 1, after: 16s, before: 16100ms }
    - { event: connection_opened, workload: java-out, count: 2 }
    - { event: connection_opened, workload: spring-in, node: rabbit2, count: 1, after: 15s, before: 16100ms }
  unconfirmed: any
