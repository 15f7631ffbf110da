# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-19-refused-and-done-all-the-same
description: >-
  HAZ4-19. Both followers crash, and a client creates a binding on the metadata store leader. After 30 s it gets an
  error, but the change is in the leader's log and commits as soon as a follower is back (K-5). From then on, an archive
  queue unexpectedly receives a copy of every order.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: orders, type: fanout }
queues:
  - { name: archive, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { exchange: orders, via: rabbit1, rate: 20/s, messages: 100, start: 60s, confirms: true, mandatory: true } }

chaos:
  - { at: 5s, kill: [rabbit2, rabbit3] }
  - { at: 7s, amqp: { queue.bind: { queue: archive, exchange: orders } }, via: rabbit1 }
  - { at: 45s, start: [rabbit2, rabbit3] }
settle: 25s

expect:
  hazard:
    id: HAZ4-19
    rule: K-5
    shows:
      messages: { returned: 0 }
      queues: { archive: { drained: 100 } }
  timeline:
    - { event: amqp_reply, method: queue.bind, code: 541 }
  other_damage: any
