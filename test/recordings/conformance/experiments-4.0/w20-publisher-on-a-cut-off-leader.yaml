name: w20-publisher-on-a-cut-off-leader
description: "A publisher stays connected to a quorum queue's leader through an 11 s partition."
rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { exchange: "", routing_key: orders, via: rabbit1, rate: 40/s, stop: 40s, confirms: true } }
chaos:
  - { at: 4s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 11s }
settle: 10s
