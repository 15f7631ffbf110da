# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-65-late-ack-removes-another-message
description: >-
  HAZ-65. rabbit2's mirror joined after the first hundred messages, so it numbers messages differently from the leader.
  The leader's node dies, and a consumer acks messages that it got before. To the new leader these numbers mean other
  messages, and it removes those that another consumer holds (MIR-39). That consumer stands still and never gets them. A
  consumer with `x-cancel-on-ha-failover` drops its old tags.

nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: early, publish: { routing_key: ha.q, via: rabbit1, rate: 100/s, messages: 100, start: 1s, confirms: true } }
  - { name: first, consume: { queue: ha.q, via: rabbit1, prefetch: 10, start: 1s, stop: 4s } }
  - { name: till, publish: { routing_key: ha.q, via: rabbit2, rate: 200/s, messages: 100, start: 12s, confirms: true } }
  - { name: slow, consume: { queue: ha.q, via: rabbit2, prefetch: 100, processing_time: 50ms, start: 11s, arguments: { x-cancel-on-ha-failover: false } } }
  - { name: stands-still, consume: { queue: ha.q, via: rabbit2, prefetch: 200, start: 13s, heartbeat: 60s } }
  - { name: later, publish: { routing_key: ha.q, via: rabbit2, rate: 1000/s, messages: 200, start: 15s, confirms: true } }

chaos:
  - { at: 300ms, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 5s, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 14s, freeze_client: stands-still }
  - { at: 14100ms, kill: rabbit1 }
  - { at: 25s, kill_client: stands-still }
settle: 10s
matrix:
  workloads.slow.consume.arguments.x-cancel-on-ha-failover: [false, true]

expect:
  hazard:
    id: HAZ-65
    rule: MIR-39
    outcome: lost
    cells: { workloads.slow.consume.arguments.x-cancel-on-ha-failover: false }
