# yaml-language-server: $schema=../scenario.schema.json
name: libraries-home-node-down
description: >-
  The node that hosts three non-mirrored queues is killed and comes back 50 s later. Each queue has a consumer on another node that
  uses a different library and receives a `basic.cancel`. The amqplib application resubscribes every second, and recovers as soon as
  the queue does. The Java client's default consumer ignores the cancellation, and stays connected without receiving anything (CLI-7).
  Spring's listener container checks for its queue four times, 5 s apart, and then stops until the application is restarted (CLI-11).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
queues:
  - { name: q.amqplib, durable: true, declare_on: rabbit1 }
  - { name: q.java, durable: true, declare_on: rabbit1 }
  - { name: q.spring, durable: true, declare_on: rabbit1 }

workloads:
  - { name: sender, publish: { routing_key: [q.amqplib, q.java, q.spring], via: rabbit2, rate: 30/s, start: 1s, stop: 80s, confirms: true } }
  - { name: amqplib, consume: { queue: q.amqplib, via: rabbit2, prefetch: 10 } }
  - { name: java, consume: { client: java, queue: q.java, via: rabbit2, prefetch: 10 } }
  - { name: spring, consume: { client: spring, queue: q.spring, via: rabbit2 } }

chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 60s, start: rabbit1 }
settle: 20s

expect:
  queues:
    q.amqplib: { drained: 0 }
    q.java: { drained: { min: 100 } }
    q.spring: { drained: { min: 100 } }
  at:
    - { time: end, clients: { amqplib: connected, java: cancelled, spring: disconnected } }
  timeline:
    - { event: consumer_cancelled, count: 3, after: 10s, before: 11s }
    - { event: channel_closed, workload: spring, code: 404, count: 4 }
    - { event: client_stopped, workload: spring, count: 1, after: 25s, before: 26100ms }
    - { event: connection_lost, never: true }
  lost: any
  not_recovered: any
