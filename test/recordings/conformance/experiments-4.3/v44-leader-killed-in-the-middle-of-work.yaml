name: v44-leader-killed-in-the-middle-of-work
description: "The leader's node is killed behind HAProxy while slow consumers hold messages."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: work, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: auto, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
proxies:
  - { name: front, balance: roundrobin, check: "inter 1000 rise 2 fall 2", servers: [rabbit1, rabbit2, rabbit3] }
workloads:
  - { name: sure, publish: { exchange: "", routing_key: work, via: front, rate: 20/s, start: 1s, stop: 35s, confirms: true, republish_unconfirmed: true } }
  - { name: unsure, publish: { exchange: "", routing_key: auto, via: rabbit2, rate: 20/s, start: 1s, stop: 35s } }
  - { name: slow2, consume: { queue: work, via: rabbit2, prefetch: 20, ack: manual, processing_time: 80ms, start: 1s } }
  - { name: slow3, consume: { queue: work, via: rabbit3, prefetch: 20, ack: manual, processing_time: 80ms, start: 1s } }
  - { name: gulp, consume: { queue: auto, via: rabbit3, ack: auto, start: 1s } }
chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 22s, start: rabbit1 }
settle: 15s
