# yaml-language-server: $schema=../scenario.schema.json
name: unacked-redelivery
description: >-
  A consumer holds 100 messages and never acknowledges them. When the leader's node is killed, it receives them a second
  time, and when its own connection closes, another consumer receives them a third time (MIR-33, BRK-36, HAZ-31).
  Mirrored queues have no delivery limit, so this can go on forever. Only the redelivered flag shows that a message is
  not new.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: load, publish: { routing_key: ha.q, via: rabbit2, rate: 100/s, messages: 100, start: 1s, confirms: true } }
  - { name: hoarder, consume: { queue: ha.q, via: rabbit2, prefetch: 100, ack: never, start: 3s, reconnect: never } }
  - { name: worker, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 5ms, start: 16s } }

chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 12s, kill_client: hoarder }
settle: 15s

expect:
  messages:
    published: 100
    confirmed: 100
    confirmed_lost: 0
    delivered: 300
    delivered_unique: 100
    duplicated: 100
    redelivered: 200
    acked: 100
    drained: 0
  workloads:
    hoarder: { delivered: 200, redelivered: 100, acked: 0 }
    worker: { delivered: 100, redelivered: 100, acked: 100 }
  at:
    - { time: 7s, queues: { ha.q: { messages_ready: 0, messages_unacknowledged: 100 } } }
    - { time: 11s, queues: { ha.q: { messages_ready: 0, messages_unacknowledged: 100 } } }
    - { time: 15s, queues: { ha.q: { messages_ready: 100, messages_unacknowledged: 0 } } }
  timeline:
    - { event: queue_promoted, node: [rabbit2, rabbit3], synchronised: true, count: 1, after: 8s, before: 8600ms }
    - { event: connection_lost, workload: hoarder, before: 12s, never: true }
  not_recovered: any
