name: t20-abrupt-close
description: "A publisher without confirms at 1,000 messages per second loses its connection three times (BRK-37, HAZ-23)."
nodes: [rabbit1]
queues:
  - { name: q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { routing_key: q, via: rabbit1, rate: 1000/s, start: 500ms, stop: 10s } }
  - { name: con1, consume: { queue: q, via: rabbit1, prefetch: 200, start: 500ms } }
chaos:
  - { at: 3s, kill_client: pub1 }
  - { at: 5s, kill_client: pub1 }
  - { at: 7s, kill_client: pub1 }
settle: 2s
