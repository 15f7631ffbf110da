name: v48-two-nodes-killed-in-a-row
description: "Two nodes are killed 100 ms apart and restarted in turn, with publishers that fail over and resend."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: st, declare_on: rabbit2, arguments: { x-queue-type: stream } }
  - { name: c1, declare_on: rabbit1 }
  - { name: c3, declare_on: rabbit3 }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2, rabbit3], rate: 20/s, start: 1s, stop: 45s, confirms: true, republish_unconfirmed: true } }
  - { name: s, publish: { exchange: "", routing_key: st, via: [rabbit3], rate: 20/s, start: 1s, stop: 45s, confirms: true } }
  - { name: a, publish: { exchange: "", routing_key: c1, via: [rabbit3], rate: 10/s, start: 1s, stop: 45s, confirms: true } }
  - { name: b, publish: { exchange: "", routing_key: c3, via: [rabbit2, rabbit3], rate: 10/s, start: 1s, stop: 45s, confirms: true, republish_unconfirmed: true } }
  - { name: qcon, consume: { queue: qq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: bcon, consume: { queue: c3, via: [rabbit1, rabbit3], prefetch: 10, ack: manual, processing_time: 50ms, start: 1s } }
chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 10100ms, kill: rabbit2 }
  - { at: 18s, start: rabbit2 }
  - { at: 32s, start: rabbit1 }
settle: 12s
