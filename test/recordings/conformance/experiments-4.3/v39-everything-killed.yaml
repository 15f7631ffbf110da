name: v39-everything-killed
description: "All nodes are killed at once, with every queue type and unacknowledged deliveries."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: sure, declare_on: rabbit2 }
  - { name: unsure, declare_on: rabbit2 }
  - { name: light, declare_on: rabbit3 }
  - { name: st, declare_on: rabbit3, arguments: { x-queue-type: stream } }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 40s, confirms: true, republish_unconfirmed: true } }
  - { name: s, publish: { exchange: "", routing_key: sure, via: rabbit2, rate: 20/s, start: 1s, stop: 40s, confirms: true, republish_unconfirmed: true } }
  - { name: u, publish: { exchange: "", routing_key: unsure, via: rabbit2, rate: 20/s, start: 1s, stop: 40s } }
  - { name: l, publish: { exchange: "", routing_key: light, via: rabbit3, rate: 20/s, start: 1s, stop: 40s, confirms: true, persistent: false } }
  - { name: t, publish: { exchange: "", routing_key: st, via: rabbit1, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: tcon, consume: { queue: st, via: rabbit2, prefetch: 50, ack: manual, start: 1s, arguments: { x-stream-offset: first } } }
  - { name: hold, consume: { queue: qq, via: rabbit1, prefetch: 10, ack: never, start: 3s, reconnect: 100s } }
  - { name: shold, consume: { queue: sure, via: rabbit1, prefetch: 10, ack: never, start: 3s, reconnect: 100s } }
chaos:
  - { at: 10s, kill: [rabbit1, rabbit2, rabbit3] }
  - { at: 15s, start: [rabbit1, rabbit2, rabbit3] }
settle: 10s
