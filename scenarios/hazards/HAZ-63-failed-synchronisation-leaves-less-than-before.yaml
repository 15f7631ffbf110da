# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-63-failed-synchronisation-leaves-less-than-before
description: >-
  HAZ-63. A mirror that lacks the oldest messages synchronises naturally once they are consumed. Here an explicit
  synchronisation is cancelled halfway, which leaves the mirror empty (MIR-29), so the entire backlog has to be consumed
  before it catches up. Cancelling after synchronisation has finished has no effect.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
links:
  - { between: all, latency: 200us, bandwidth: 10Mbit }
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual, ha-sync-batch-size: 2 } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit1, rate: 400/s, messages: 1000, start: 1s, confirms: true, body: 8kB } }
  - { name: new, publish: { routing_key: ha.q, via: rabbit1, rate: 100/s, messages: 100, start: 8s, confirms: true } }
  # This consumer takes the 1,000 old messages and only a few more.
  - { name: worker, consume: { queue: ha.q, via: rabbit1, start: 20s, prefetch: 1, processing_time: 10ms, stop: 30850ms } }

chaos:
  - { at: 200ms, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 4500ms, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 12s, rabbitmqctl: "sync_queue ha.q", on: rabbit1 }
  - { at: 13s, rabbitmqctl: "cancel_sync_queue ha.q", on: rabbit1 }
settle: 5s
matrix:
  chaos.3.at: [13s, 25s]

expect:
  hazard:
    id: HAZ-63
    rule: MIR-29
    cells: { chaos.3.at: 13s }
    shows:
      at: [{ time: 34s, queues: { ha.q: { mirrors: [rabbit2], synchronised_mirrors: [] } } }]
      timeline: [{ event: sync_cancelled, queue: ha.q }]
  other_damage: any
