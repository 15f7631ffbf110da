name: v11-returned-messages-order-on-4.2
description: "Order and delivery counts after a consumer disconnects with six of twelve messages."
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 50/s, messages: 12, start: 500ms, confirms: true } }
  - { name: c, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 50/s, messages: 12, start: 500ms, confirms: true } }
  - { name: qhold, consume: { queue: qq, via: rabbit1, prefetch: 6, ack: never, start: 2s, reconnect: 60s } }
  - { name: chold, consume: { queue: cq, via: rabbit1, prefetch: 6, ack: never, start: 2s, reconnect: 60s } }
  - { name: qnext, consume: { queue: qq, via: rabbit2, prefetch: 1, ack: manual, processing_time: 20ms, start: 7s } }
  - { name: cnext, consume: { queue: cq, via: rabbit2, prefetch: 1, ack: manual, processing_time: 20ms, start: 7s } }
chaos:
  - { at: 5s, kill_client: [qhold, chold] }
settle: 5s
