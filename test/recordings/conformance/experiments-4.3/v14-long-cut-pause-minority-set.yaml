name: v14-long-cut-pause-minority-set
description: "A 30 s partition with pause_minority configured, and clients on both sides."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: qpub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: qcon1, consume: { queue: qq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: qcon3, consume: { queue: qq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: cpub1, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 20/s, start: 1s, stop: 50s, confirms: true, mandatory: true } }
  - { name: cpub2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 20/s, start: 1s, stop: 50s, confirms: true, mandatory: true } }
  - { name: ccon1, consume: { queue: cq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: ccon3, consume: { queue: cq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 30s }
settle: 8s
