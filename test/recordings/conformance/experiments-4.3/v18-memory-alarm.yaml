name: v18-memory-alarm
description: "A 12 s memory alarm, with publishers on two nodes."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, start: 1s, stop: 30s, confirms: true } }
  - { name: pub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 30s, confirms: true } }
  - { name: con3, consume: { queue: qq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, rabbitmqctl: "set_vm_memory_high_watermark absolute 1MB", on: rabbit1 }
  - { at: 20s, rabbitmqctl: "set_vm_memory_high_watermark absolute 2GB", on: rabbit1 }
settle: 4s
