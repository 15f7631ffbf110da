name: v58-power-lost-and-back
description: "The host of a classic queue and a quorum queue follower loses power for 15 s, and its clients fail over."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit2 }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: [rabbit2, rabbit3], rate: 10/s, start: 1s, stop: 50s, confirms: true, republish_unconfirmed: true, heartbeat: 6s } }
  - { name: c, publish: { exchange: "", routing_key: cq, via: rabbit3, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit2, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s, heartbeat: 6s } }
  - { name: qcon3, consume: { queue: qq, via: rabbit3, prefetch: 1, ack: manual, processing_time: 300ms, start: 1s } }
  - { name: ccon, consume: { queue: cq, via: rabbit1, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, power_off: rabbit2 }
  - { at: 23s, start: rabbit2 }
settle: 15s
