name: v51-restart-without-a-majority
description: "The last running node restarts without a majority, and waits for its peers."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 1s, stop: 55s, confirms: true, republish_unconfirmed: true } }
  - { name: c, publish: { exchange: "", routing_key: cq, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 1s, stop: 55s, confirms: true, republish_unconfirmed: true } }
  - { name: hold, consume: { queue: cq, via: rabbit1, prefetch: 10, ack: never, start: 3s, reconnect: 100s } }
  - { name: qcon, consume: { queue: qq, via: [rabbit1, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, kill: [rabbit2, rabbit3] }
  - { at: 12s, kill: rabbit1 }
  - { at: 14s, start: rabbit1 }
  - { at: 28s, start: rabbit2 }
  - { at: 42s, start: rabbit3 }
settle: 10s
