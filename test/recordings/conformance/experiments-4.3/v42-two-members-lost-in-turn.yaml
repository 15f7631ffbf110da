name: v42-two-members-lost-in-turn
description: "A quorum queue loses two members in turn, then regains one."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: rp, declare_on: rabbit3, arguments: { x-queue-type: quorum, x-max-length: 100, x-overflow: reject-publish } }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2, rabbit3], rate: 20/s, start: 1s, stop: 50s, confirms: true, republish_unconfirmed: true, heartbeat: 5s } }
  - { name: r, publish: { exchange: "", routing_key: rp, via: rabbit3, rate: 20/s, start: 1s, stop: 50s, confirms: true } }
  - { name: con, consume: { queue: qq, via: [rabbit2, rabbit3], prefetch: 10, ack: manual, processing_time: 20ms, start: 1s } }
  - { name: rcon, consume: { queue: rp, via: rabbit3, prefetch: 10, ack: manual, processing_time: 20ms, start: 1s, stop: 6s } }
chaos:
  - { at: 8s, power_off: rabbit1 }
  - { at: 22s, kill: rabbit2 }
  - { at: 32s, start: rabbit2 }
  - { at: 44s, start: rabbit1 }
settle: 15s
