name: t02-mirrored-master-kill-on-3.13
description: "A mirrored queue's leader is killed while a slow consumer holds unacknowledged messages."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: ha.q, via: rabbit2, rate: 50/s, start: 1s, stop: 24s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit3, prefetch: 50, ack: manual, processing_time: 20ms, start: 1s } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 15s, start: rabbit1 }
settle: 20s
