# yaml-language-server: $schema=../scenario.schema.json
name: auto-ack-loss
description: >-
  A consumer with automatic acknowledgements is connected to a node that loses power. Until the net tick detects the
  failure, the leader keeps delivering to the dead channel, and treats every delivery as acknowledged (BRK-33). All 100
  messages are confirmed, but no consumer ever sees them (HAZ-20). Change `ack: auto` to `ack: manual`, and the second
  consumer receives them.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: before, publish: { routing_key: q, via: rabbit1, rate: 50/s, messages: 50, start: 2s, confirms: true } }
  - { name: into-the-dark, publish: { routing_key: q, via: rabbit1, rate: 50/s, messages: 100, start: 9s, confirms: true } }
  - { name: after, publish: { routing_key: q, via: rabbit1, rate: 50/s, messages: 50, start: 16s, confirms: true } }
  - { name: careless, consume: { queue: q, via: rabbit3, ack: auto, start: 1s, reconnect: never } }
  - { name: second, consume: { queue: q, via: rabbit2, start: 18s } }

chaos:
  - { at: 8s, power_off: rabbit3 }
settle: 20s

expect:
  messages:
    published: 200
    confirmed: 200
    delivered: 100
    confirmed_lost: 100
    duplicated: 0
    drained: 0
  workloads:
    into-the-dark: { confirmed: 100, confirmed_lost: 100 }
    after: { confirmed: 50, confirmed_lost: 0 }
    careless: { delivered: 50 }
    second: { delivered: 50 }
  timeline:
    - { event: nodedown, peer: rabbit3, count: 2, after: 12.8s, before: 14.4s }
    - { event: message_lost, hazard: HAZ-20, count: 100 }
  not_recovered: any
