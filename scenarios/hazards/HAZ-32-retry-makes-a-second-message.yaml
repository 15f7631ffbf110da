# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-32-retry-makes-a-second-message
description: >-
  HAZ-32. A mirror freezes for 4 s, and the publisher republishes after waiting only 1 s for a confirm. The queue stored
  every message the first time, so it now has duplicates, none of them flagged as redelivered (CLI-19). A consumer that
  tracks message IDs discards them.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 16s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - name: hasty
    publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 25, start: 3500ms, confirms: true, confirm_timeout: 1s, republish_unconfirmed: true }
  - { name: worker, consume: { queue: ha.q, via: rabbit1, prefetch: 10, dedupe: false } }

chaos:
  - { at: 3s, freeze: rabbit2, for: 4s }
settle: 8s
matrix:
  workloads.worker.consume.dedupe: [false, true]

expect:
  hazard:
    id: HAZ-32
    rule: CLI-19
    outcome: duplicated
    messages: 25
    cells: { workloads.worker.consume.dedupe: false }
  other_damage: any
