# yaml-language-server: $schema=../scenario.schema.json
name: task-kills-every-worker
description: >-
  Workers acknowledge after processing, and a few tasks always exhaust their memory. Each crash returns the task to a
  classic queue, which does not count attempts, so it kills the next worker while the other tasks wait. Limit the
  attempts, for example with a quorum queue's delivery limit and a dead-letter queue.

rabbitmq: "3.12"
nodes: [rabbit1]
queues: [{ name: renders }]

workloads:
  - { name: studio, publish: { routing_key: renders, rate: 0.5/s, stop: 120s, confirms: true } }
  - name: renderer
    count: 2
    consume: { queue: renders, prefetch: 1, processing_time: 2s, poison: 5%, refuse_with: crash, supervisor: { delay: 10s } }

expect:
  processed: { max: 25 }
  stuck: { min: 35 }
  not_recovered: any
