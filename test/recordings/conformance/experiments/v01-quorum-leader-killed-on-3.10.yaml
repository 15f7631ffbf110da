name: v01-quorum-leader-killed-on-3.10
description: "A quorum queue's leader is killed and restarted, with clients on that node and elsewhere."
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2], rate: 20/s, start: 1s, stop: 34s, confirms: true } }
  - { name: pub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 34s, confirms: true } }
  - { name: con1, consume: { queue: qq, via: [rabbit1, rabbit3], prefetch: 20, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: con3, consume: { queue: qq, via: rabbit3, prefetch: 20, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 14s, start: rabbit1 }
settle: 6s
