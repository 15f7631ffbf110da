name: t24-single-active-failover
description: "The single active consumers of a mirrored and a quorum queue are killed, then the leaders' node."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1, arguments: { x-single-active-consumer: true } }
  - { name: qq, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-single-active-consumer: true } }
workloads:
  - { name: pub, publish: { routing_key: [ha.q, qq], via: rabbit3, rate: 40/s, start: 3s, stop: 34s, confirms: true } }
  - { name: ha-first, consume: { queue: ha.q, via: rabbit2, prefetch: 10, processing_time: 20ms, start: 1s } }
  - { name: ha-second, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 20ms, start: 2s } }
  - { name: qq-first, consume: { queue: qq, via: rabbit2, prefetch: 10, processing_time: 20ms, start: 1s } }
  - { name: qq-second, consume: { queue: qq, via: rabbit3, prefetch: 10, processing_time: 20ms, start: 2s } }
chaos:
  - { at: 10s, kill_client: [ha-first, qq-first] }
  - { at: 20s, kill: rabbit1 }
settle: 6s
