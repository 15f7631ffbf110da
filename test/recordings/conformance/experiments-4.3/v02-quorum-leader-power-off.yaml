name: v02-quorum-leader-power-off
description: "A quorum queue's leader loses power, with the default net_ticktime and a 10 s heartbeat."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2], rate: 20/s, start: 1s, stop: 45s, confirms: true, heartbeat: 10s, republish_unconfirmed: true } }
  - { name: pub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 45s, confirms: true } }
  - { name: con3, consume: { queue: qq, via: rabbit3, prefetch: 20, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, power_off: rabbit1 }
settle: 3s
