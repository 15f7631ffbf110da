# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-41-failover-regroups-channels
description: >-
  HAZ-41. The leader's node is killed while deliveries to a consumer on that node are in flight. The promoted mirror
  redelivers them (MIR-33), after later messages that another consumer has already received. No broker setting prevents
  this.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
links:
  - { between: all, latency: 200us, clients: { latency: 20ms } }
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: rabbit2, rate: 500/s, messages: 1000, start: 1s, confirms: true } }
  - { name: lost, consume: { queue: ha.q, via: rabbit1, prefetch: 10, reconnect: never } }
  - { name: worker, consume: { queue: ha.q, via: rabbit2, prefetch: 10, processing_time: 1ms } }

chaos:
  - { at: 2s, kill: rabbit1 }
settle: 10s

expect:
  hazard: { id: HAZ-41, rule: MIR-33, outcome: reordered }
  other_damage: any
