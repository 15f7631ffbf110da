# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-65-late-ack-removes-another-message
description: >-
  HAZ-65. The mirror on rabbit2 joined after the first 100 messages, so its sequence numbers differ from the leader's.
  The leader's node is killed, and a consumer acknowledges messages that it received earlier. To the new leader, those
  numbers refer to messages that another consumer holds, and it removes them (MIR-39). That consumer is frozen and never
  gets them. With `x-cancel-on-ha-failover`, a consumer discards its stale delivery tags.
rabbitmq: "3.10"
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
  other_damage: any
