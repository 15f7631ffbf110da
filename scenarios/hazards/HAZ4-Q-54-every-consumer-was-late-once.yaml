# yaml-language-server: $schema=../scenario.schema.json
# Reported by a user: https://github.com/rabbitmq/rabbitmq-server/issues/17317
name: HAZ4-Q-54-every-consumer-was-late-once
description: >-
  HAZ4-Q-54. Two workers share a queue with a single active consumer, and both have a bug: one job in 200 throws an
  exception and is never acknowledged. After a minute, the queue requeues that job and cancels the worker, which ignores
  the cancellation (Q4-31). The other worker takes over until it hits such a job too. From then on nothing is delivered,
  although both are connected and idle (rabbitmq-server issue 17317). Workers that resubscribe keep working.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
config: { consumer_timeout: 60000 }
queues:
  - { name: jobs, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-single-active-consumer: true } }

workloads:
  - { name: producer, publish: { routing_key: jobs, via: rabbit1, rate: 20/s, start: 1s, stop: 300s, confirms: true } }
  - { name: worker, count: 2, consume: { client: java, queue: jobs, via: "rabbit{n}", prefetch: 10, fail: 0.5%, refuse_with: nothing, resubscribe: false } }

settle: 60s
matrix:
  workloads.worker.consume.resubscribe: [false, true]

expect:
  hazard:
    id: HAZ4-Q-54
    rule: Q4-31
    outcome: stuck
    cells: { workloads.worker.consume.resubscribe: false }
  other_damage: any
