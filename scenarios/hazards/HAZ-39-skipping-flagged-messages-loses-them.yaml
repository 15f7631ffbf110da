# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-39-skipping-flagged-messages-loses-them
description: >-
  HAZ-39. The leader's node dies while the queue holds messages that were never delivered. The mirror that takes over
  cannot know this, and flags all of them as redelivered (MIR-34). An application that takes the flag for proof of a
  repeat acknowledges them without handling them (CLI-20). An application that remembers ids handles each message once.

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
