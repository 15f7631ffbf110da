# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-31-failover-delivers-again
description: >-
  HAZ-31. The leader's node is killed while a consumer has unacknowledged messages. The promoted mirror redelivers them
  (MIR-33) to the same consumer, which never lost its connection. A consumer that checks message IDs, rather than the
  redelivered flag, processes each only once.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: rabbit2, rate: 100/s, messages: 20, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: ha.q, via: rabbit2, prefetch: 20, processing_time: 500ms, dedupe: false } }

chaos:
  - { at: 2s, kill: rabbit1 }
settle: 20s
matrix:
  workloads.worker.consume.dedupe: [false, true]

expect:
  hazard:
    id: HAZ-31
    rule: MIR-33
    outcome: duplicated
    cells: { workloads.worker.consume.dedupe: false }
  other_damage: any
