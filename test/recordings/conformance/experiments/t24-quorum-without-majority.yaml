name: t24-quorum-without-majority
description: "A quorum queue's leader loses power while a follower is frozen, and both later return."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: qq, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub, publish: { routing_key: qq, via: rabbit3, rate: 30/s, start: 1s, stop: 44s, confirms: true, confirm_timeout: 4s, republish_unconfirmed: true } }
  - { name: con, consume: { queue: qq, via: rabbit3, prefetch: 20, processing_time: 10ms, start: 1s } }
chaos:
  - { at: 8s, freeze: rabbit2, for: 16s }
  - { at: 10s, power_off: rabbit1 }
  - { at: 32s, start: rabbit1 }
settle: 10s
