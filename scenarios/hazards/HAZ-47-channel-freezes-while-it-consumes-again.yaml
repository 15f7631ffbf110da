# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-47-channel-freezes-while-it-consumes-again
description: >-
  HAZ-47. The leader's node is killed, and no mirror can be promoted. A consumer's channel tries to resubscribe, finds
  no leader, and blocks until it times out (MIR-45). With `x-cancel-on-ha-failover`, the consumer is notified
  immediately and can decide for itself.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: when-synced } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit2, rate: 100/s, messages: 100, start: 500ms, confirms: true } }
  - { name: worker, consume: { queue: ha.q, via: rabbit2, start: 8s, prefetch: 5, ack: never, resubscribe: false, arguments: { x-cancel-on-ha-failover: false } } }

chaos:
  - { at: 2s, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 5s, rabbitmqctl: "start_app", on: rabbit2 }
  - { at: 10s, kill: rabbit1 }
  - { at: 80s, start: rabbit1 }
settle: 15s
matrix:
  workloads.worker.consume.arguments.x-cancel-on-ha-failover: [false, true]

expect:
  hazard:
    id: HAZ-47
    rule: MIR-45
    cells: { workloads.worker.consume.arguments.x-cancel-on-ha-failover: false }
    shows:
      timeline:
        - { event: consumer_cancelled, workload: worker, before: 60s, never: true }
        - { event: consumer_cancelled, workload: worker, after: 60s }
  other_damage: any
