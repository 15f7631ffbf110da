# yaml-language-server: $schema=../scenario.schema.json
name: durable-and-persistent
description: >-
  A message survives a broker restart only if it is persistent and its queue is durable (BRK-19, BRK-21). The broker
  confirms all four combinations before rabbit1 is shut down gracefully: a confirm means that the queue has the message
  now, not that it will survive a restart (HAZ-2). A transient queue is lost with its node, and so is everything that is
  published to it afterwards (HAZ-25).
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: durable, durable: true }
  - { name: transient, durable: false }

workloads:
  - { name: durable-persistent, publish: { routing_key: durable, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: true } }
  - { name: durable-transient, publish: { routing_key: durable, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: false } }
  - { name: transient-persistent, publish: { routing_key: transient, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: true } }
  - { name: transient-transient, publish: { routing_key: transient, rate: 20/s, messages: 20, start: 1s, confirms: true, persistent: false } }

chaos:
  - { at: 4s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 8s, start: rabbit1 }
settle: 20s

expect:
  not_recovered: 2   # the transient queue is gone, so its two publishers reach no queue any more
  messages: { published: 80, confirmed: 80, drained: 20, confirmed_lost: 60 }
  workloads:
    durable-persistent: { confirmed: 20, drained: 20, confirmed_lost: 0 }
    durable-transient: { confirmed: 20, confirmed_lost: 20 }
    transient-persistent: { confirmed: 20, confirmed_lost: 20 }
    transient-transient: { confirmed: 20, confirmed_lost: 20 }
  at:
    - { time: end, queues: { durable: { state: running }, transient: absent } }
