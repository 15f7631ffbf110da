# yaml-language-server: $schema=../scenario.schema.json
name: U-HAZ-12-queue-declared-anew-during-the-upgrade
description: >-
  U-HAZ-12. While rabbit3 is down for its upgrade, somebody deletes a quorum queue and declares it again. Members know
  each other by the name of the queue (Q4-40). rabbit3 comes back with the log of the old queue, which is longer than
  the new log. So rabbit3 leads when the next node stops, and the other members replace the confirmed messages with the
  old messages. A new queue with another name is safe.

rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: last-year, publish: { routing_key: orders, via: rabbit2, rate: 50/s, messages: 100, start: 1s, confirms: true } }
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 20/s, messages: 20, start: 24s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit3, start: 65s } }

chaos:
  - { at: 5s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 9s, amqp: { queue.delete: { queue: orders } }, via: rabbit1 }
  - { at: 17s, amqp: { queue.declare: { queue: orders, durable: true, arguments: { x-queue-type: quorum } } }, via: rabbit1 }
  - { at: 30s, start: rabbit3, to: "4.2" }
  - { at: 40s, upgrade: [rabbit1, rabbit2], to: "4.2", pause: 3s }
settle: 15s

expect:
  hazard:
    id: U-HAZ-12
    rule: Q4-40
    shows:
      messages: { confirmed_lost: 20 }
