name: t20-delegate-hop
description: "Message order when one channel alternates between one and two queues on another node (NET-13, HAZ-42)."
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: x, type: direct, durable: true }
queues:
  - { name: q1, durable: true, declare_on: rabbit2 }
  - { name: q2, durable: true, declare_on: rabbit2 }
bindings:
  - { source: x, destination: q1, routing_key: both }
  - { source: x, destination: q2, routing_key: both }
  - { source: x, destination: q1, routing_key: one }
workloads:
  - { name: pub1, publish: { exchange: x, routing_key: [both, one], via: rabbit1, messages: 6000, start: 1s, confirms: true } }
  - { name: con1, consume: { queue: q1, via: rabbit2, prefetch: 100, start: 500ms, stop: 12s } }
  - { name: con2, consume: { queue: q2, via: rabbit2, prefetch: 100, start: 500ms, stop: 12s } }
settle: 2s
