# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-51-synchronising-freezes-a-long-queue
description: >-
  HAZ-51. A node rejoins, and with `ha-sync-mode: automatic` its mirror copies the whole queue. Until that finishes, the
  leader handles no publishes, deliveries or acks (MIR-28). With manual synchronisation, the queue stays available, but
  is not protected by that mirror.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
links:
  - { between: all, latency: 200us, bandwidth: 10Mbit }
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic, ha-sync-batch-size: 50 } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: old, publish: { routing_key: ha.q, via: rabbit1, rate: 400/s, messages: 1200, start: 500ms, confirms: true, body: 16kB } }
  - { name: till, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 5s, stop: 40s, confirms: true } }

chaos:
  - { at: 200ms, rabbitmqctl: "stop_app", on: rabbit2 }
  - { at: 8s, rabbitmqctl: "start_app", on: rabbit2 }
settle: 5s
matrix:
  policies.ha-all.definition.ha-sync-mode: [automatic, manual]

expect:
  hazard:
    id: HAZ-51
    rule: MIR-28
    cells: { policies.ha-all.definition.ha-sync-mode: automatic }
    shows:
      workloads: { till: { longest_without_confirm: { min: 5 } } }
  other_damage: any
