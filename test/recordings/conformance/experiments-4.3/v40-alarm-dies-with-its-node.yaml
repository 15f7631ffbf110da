name: v40-alarm-dies-with-its-node
description: "A node with a memory alarm is killed, and restarts without it."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: p1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 45s, confirms: true } }
  - { name: p2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 45s, confirms: true } }
  - { name: p3, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 20/s, start: 1s, stop: 45s, confirms: true } }
  - { name: con, consume: { queue: qq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 20ms, start: 1s } }
chaos:
  - { at: 6s, rabbitmqctl: "set_vm_memory_high_watermark absolute 1MB", on: rabbit3 }
  - { at: 20s, kill: rabbit3 }
  - { at: 28s, start: rabbit3 }
settle: 12s
