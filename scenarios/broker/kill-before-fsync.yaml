# yaml-language-server: $schema=../scenario.schema.json
name: kill-before-fsync
description: >-
  A node is killed before its most recent messages reach the disk. Without confirms, a queue only flushes
  after 200 ms of idle time (BRK-23), so under steady load it loses even persistent messages in a durable
  queue (HAZ-22). With confirms, the queue syncs before confirming (BRK-22), and only unconfirmed messages are
  lost.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: unpromised, durable: true }
  - { name: promised, durable: true }

workloads:
  - { name: careless, publish: { routing_key: unpromised, rate: 200/s, start: 1s, stop: 3s, reconnect: never } }
  - { name: careful, publish: { routing_key: promised, rate: 200/s, start: 1s, stop: 3s, confirms: true, reconnect: never } }

chaos:
  - { at: 2500ms, kill: rabbit1 }
  - { at: 5s, start: rabbit1 }
settle: 20s

expect:
  messages: { confirmed_lost: 0 }
  workloads:
    careless: { unconfirmed_lost: { min: 250 }, drained: { max: 50 } }
    careful: { confirmed_lost: 0, unconfirmed_lost: { max: 40 } }
  timeline:
    - { event: message_lost, queue: unpromised, hazard: HAZ-22, rule: BRK-23, count: { min: 200 } }
  other_damage: any
