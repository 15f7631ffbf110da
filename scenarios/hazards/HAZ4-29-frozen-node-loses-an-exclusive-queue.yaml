# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-29-frozen-node-loses-an-exclusive-queue
description: >-
  HAZ4-29. The node of an exclusive queue freezes, too briefly to be declared down. Meanwhile, the other two nodes
  reconnect, which makes them check that queue. They get no answer within 10 s, and delete it (K-40). The dashboard
  stays connected and is never cancelled, but it receives nothing more.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges: [{ name: rates, type: fanout }]

workloads:
  - { name: feed, publish: { exchange: rates, via: rabbit1, rate: 5/s, start: 2s, stop: 50s, confirms: true } }
  - { name: dashboard, consume: { queue: live-rates, via: rabbit2, declare: { exclusive: true }, bind: [{ exchange: rates }] } }

chaos:
  - { at: 5s, freeze: rabbit2, for: 30s }
  - { at: 8s, reset: [rabbit1, rabbit3] }

expect:
  hazard: { id: HAZ4-29, rule: K-40 }
  other_damage: any
