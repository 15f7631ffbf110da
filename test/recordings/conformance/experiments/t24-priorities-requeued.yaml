name: t24-priorities-requeued
description: "A mirrored priority queue with requeues, a killed consumer and a leader failure."
nodes: [rabbit1, rabbit2]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.p, durable: true, declare_on: rabbit1, arguments: { x-max-priority: 5 } }
workloads:
  - { name: pub, publish: { routing_key: ha.p, via: rabbit2, rate: 50/s, messages: 600, priority: [0, 5, 2], start: 1s, confirms: true } }
  - { name: holds, consume: { queue: ha.p, via: rabbit2, prefetch: 30, ack: never, start: 4s } }
  - { name: gives-back, consume: { queue: ha.p, via: rabbit2, prefetch: 5, processing_time: 25ms, fail: 33%, requeue: true, start: 15s, stop: 36s } }
chaos:
  - { at: 20s, kill_client: holds }
  - { at: 27s, kill: rabbit1 }
settle: 5s
