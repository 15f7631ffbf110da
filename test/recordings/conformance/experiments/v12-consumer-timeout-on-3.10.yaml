name: v12-consumer-timeout-on-3.10
description: "Consumers of a quorum and a classic queue exceed a 10 s consumer_timeout."
nodes: [rabbit1, rabbit2, rabbit3]
config: { consumer_timeout: 10000 }
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit1 }
workloads:
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 2/s, start: 500ms, stop: 75s, confirms: true } }
  - { name: cpub, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 2/s, start: 500ms, stop: 75s, confirms: true } }
  - { name: qhold, consume: { queue: qq, via: rabbit1, prefetch: 3, ack: never, start: 1s, reconnect: 100s } }
  - { name: chold, consume: { queue: cq, via: rabbit1, prefetch: 3, ack: never, start: 1s, reconnect: 100s } }
  - { name: qwork, consume: { queue: qq, via: rabbit2, prefetch: 3, ack: manual, start: 1s } }
  - { name: cwork, consume: { queue: cq, via: rabbit2, prefetch: 3, ack: manual, start: 1s } }
settle: 5s
