# yaml-language-server: $schema=../scenario.schema.json
name: mirror-dies-silently-auto-ack
description: >-
  A mirror's node loses power while a consumer with automatic acknowledgements is connected to it. The leader keeps
  delivering to that consumer until the net tick detects the failure, and treats every delivery as acknowledged
  (BRK-33). The 100 lost messages are still confirmed once the dead mirror is removed (HAZ-20, MIR-42). With `ack:
  manual`, they are all delivered.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: sender, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 100, start: 9s, confirms: true } }
  - { name: careless, consume: { queue: ha.q, via: rabbit3, start: 1s, ack: auto, reconnect: never } }
  - { name: second, consume: { queue: ha.q, via: rabbit2, start: 18s } }

chaos:
  - { at: 8s, power_off: rabbit3 }
settle: 20s

matrix:
  workloads.1.consume.ack: [auto, manual]

expect:
  messages: { published: 100, confirmed: 100, duplicated: 0, drained: 0 }
  workloads:
    careless: { delivered: 0 }
  any_of:
    # auto
    - messages: { confirmed_lost: 100, delivered: 0 }
      timeline: [{ event: message_lost, hazard: HAZ-20, count: 100 }]
    # manual: requeued and flagged once the dead channel is detected
    - messages: { confirmed_lost: 0, delivered: 100, redelivered: 100 }
  timeline:
    - { event: nodedown, peer: rabbit3, count: 2, after: 12.8s, before: 14.4s }
  other_damage: any
