name: t05-pause-minority-minority-master-on-3.13
description: "pause_minority: a 20 s partition with the leader in the minority."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: ha.q, via: rabbit1, rate: 50/s, start: 1s, stop: 34s, confirms: true } }
  - { name: pub2, publish: { exchange: "", routing_key: ha.q, via: rabbit2, rate: 50/s, start: 1s, stop: 34s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit1, prefetch: 10, ack: manual, processing_time: 2ms, start: 1s } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, ack: manual, processing_time: 2ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 8s
