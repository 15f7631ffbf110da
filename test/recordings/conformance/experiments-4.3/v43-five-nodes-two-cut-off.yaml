name: v43-five-nodes-two-cut-off
description: "Two of five nodes are partitioned for 25 s, with quorum queues of five and three members."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
net_ticktime: 10s
queues:
  - { name: five, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 5 } }
  - { name: three, declare_on: rabbit4, arguments: { x-queue-type: quorum } }
  - { name: classic, declare_on: rabbit2 }
workloads:
  - { name: near, publish: { exchange: "", routing_key: five, via: rabbit1, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: far, publish: { exchange: "", routing_key: five, via: [rabbit4, rabbit5], rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: other, publish: { exchange: "", routing_key: three, via: rabbit5, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: cpub, publish: { exchange: "", routing_key: classic, via: rabbit5, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: con2, consume: { queue: five, via: rabbit2, prefetch: 10, ack: manual, processing_time: 20ms, start: 1s } }
  - { name: con3, consume: { queue: five, via: rabbit3, prefetch: 10, ack: manual, processing_time: 20ms, start: 1s } }
  - { name: ccon, consume: { queue: classic, via: rabbit2, prefetch: 10, ack: manual, processing_time: 20ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1, rabbit2], [rabbit3, rabbit4, rabbit5]], for: 25s }
settle: 12s
