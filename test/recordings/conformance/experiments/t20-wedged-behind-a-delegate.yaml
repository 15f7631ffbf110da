name: t20-wedged-behind-a-delegate
description: "One channel publishes to two mirrored queues that share a mirror node, and a leader is killed (NET-13, MIR-38, HAZ-42)."
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: news, type: direct }
policies:
  - { name: orders, pattern: "^orders$", definition: { ha-mode: nodes, ha-params: [rabbit@rabbit2, rabbit@rabbit3] } }
  - { name: audit, pattern: "^audit$", definition: { ha-mode: nodes, ha-params: [rabbit@rabbit1, rabbit@rabbit3] } }
queues:
  - { name: orders, durable: true, declare_on: rabbit2 }
  - { name: audit, durable: true, declare_on: rabbit1 }
bindings:
  - { source: news, destination: orders, routing_key: all }
  - { source: news, destination: audit, routing_key: all }
  - { source: news, destination: orders, routing_key: some }

workloads:
  - { name: till, publish: { exchange: news, routing_key: [all, some], via: rabbit1, messages: 1000, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit3, prefetch: 100 } }

chaos:
  - { at: 8s, kill: rabbit2 }
settle: 10s
