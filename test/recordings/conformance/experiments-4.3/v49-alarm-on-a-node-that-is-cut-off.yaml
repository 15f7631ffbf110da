name: v49-alarm-on-a-node-that-is-cut-off
description: "A node with a memory alarm is partitioned for 16 s, and rejoins with the alarm."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: p1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: p2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: p3, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: con, consume: { queue: qq, via: rabbit2, prefetch: 10, ack: manual, processing_time: 20ms, start: 1s } }
chaos:
  - { at: 5s, rabbitmqctl: "set_vm_memory_high_watermark absolute 1MB", on: rabbit3 }
  - { at: 14s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 16s }
  - { at: 38s, rabbitmqctl: "set_vm_memory_high_watermark 0.6", on: rabbit3 }
settle: 10s
