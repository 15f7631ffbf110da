# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-39-skipping-flagged-messages-loses-them
description: >-
  HAZ-39. The leader's node is killed while the queue holds messages that were never delivered. The promoted mirror
  cannot know that, and flags them all as redelivered (MIR-34). An application that treats the flag as proof of a
  duplicate acknowledges them without processing them (CLI-20). One that tracks message IDs processes each exactly once.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: rabbit2, rate: 100/s, messages: 100, start: 500ms, confirms: true } }
  - { name: worker, consume: { queue: ha.q, via: rabbit2, prefetch: 10, start: 5s, dedupe: by_flag } }

chaos:
  - { at: 3s, kill: rabbit1 }
settle: 6s
matrix:
  workloads.worker.consume.dedupe: [by_flag, true]

expect:
  hazard:
    id: HAZ-39
    rule: CLI-20
    outcome: lost
    messages: 100
    confirmed: 100
    cells: { workloads.worker.consume.dedupe: by_flag }
  messages: { delivered: 100, acked: 100 }
  other_damage: any
