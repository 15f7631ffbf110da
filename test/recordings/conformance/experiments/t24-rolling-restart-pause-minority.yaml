name: t24-rolling-restart-pause-minority
description: "pause_minority: a rolling restart with a mirrored queue and a quorum queue under load."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
  - { name: qq, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub, publish: { routing_key: [ha.q, qq], via: [rabbit1, rabbit2, rabbit3], rate: 40/s, start: 1s, stop: 58s, confirms: true, republish_unconfirmed: true } }
  - { name: con-ha, consume: { queue: ha.q, via: [rabbit2, rabbit3, rabbit1], prefetch: 10, processing_time: 5ms, start: 1s } }
  - { name: con-qq, consume: { queue: qq, via: [rabbit3, rabbit1, rabbit2], prefetch: 10, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 4s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 12s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 22s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 30s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 40s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 48s, rabbitmqctl: start_app, on: rabbit3 }
settle: 5s
