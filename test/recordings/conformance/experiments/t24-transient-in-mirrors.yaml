name: t24-transient-in-mirrors
description: "Transient messages in a length-limited mirrored queue, across restarts of a mirror and the leader."
nodes: [rabbit1, rabbit2]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1, arguments: { x-max-length: 150, x-overflow: reject-publish } }
workloads:
  - { name: pub, publish: { routing_key: ha.q, via: [rabbit2, rabbit1], rate: 40/s, start: 1s, stop: 44s, confirms: true, persistent: false } }
  - { name: con, consume: { queue: ha.q, via: [rabbit1, rabbit2], prefetch: 5, processing_time: 40ms, fail: 25%, requeue: true, start: 1s, stop: 40s } }
chaos:
  - { at: 8s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 14s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 24s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 32s, rabbitmqctl: start_app, on: rabbit1 }
settle: 8s
