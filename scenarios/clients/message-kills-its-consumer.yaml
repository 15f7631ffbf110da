# yaml-language-server: $schema=../scenario.schema.json
name: message-kills-its-consumer
description: >-
  One task in a hundred makes a worker run out of memory. The worker is killed, its connection drops, and the broker
  redelivers the task to the next worker, which is killed too. With a classic queue this continues forever, and holds up
  the tasks behind it. A 4.x quorum queue gives up after 20 redeliveries and dead-letters the message.

rabbitmq: "4.3"
nodes: [rabbit1]
exchanges: [{ name: dead, type: fanout }]
queues:
  - { name: tasks, type: classic, arguments: { x-dead-letter-exchange: dead } }
  - { name: dead-tasks }
bindings: [{ source: dead, destination: dead-tasks }]

workloads:
  - { name: site, publish: { routing_key: tasks, rate: 5/s, stop: 60s, confirms: true } }
  - { name: worker, count: 2, consume: { queue: tasks, prefetch: 4, processing_time: 50ms, fail: 1%, refuse_with: crash, reconnect: 1s } }

matrix:
  queues.tasks.type: [classic, quorum]

expect:
  messages: { confirmed_lost: 0, redelivered: "> 60" }
  timeline:
    - { event: consumer_died, workload: worker, after: 20s, before: 25s }
  stuck: any
  not_recovered: any
