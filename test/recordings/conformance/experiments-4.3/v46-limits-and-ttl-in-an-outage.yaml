name: v46-limits-and-ttl-in-an-outage
description: "Quorum queues with limits, TTLs and both dead-letter strategies lose their leader for 12 s."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: dlx, type: direct }
queues:
  - { name: full, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-max-length: 100, x-overflow: reject-publish } }
  - { name: once, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-message-ttl: 3000, x-dead-letter-exchange: dlx, x-dead-letter-routing-key: a } }
  - { name: least, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-message-ttl: 3000, x-overflow: reject-publish, x-dead-letter-strategy: at-least-once, x-dead-letter-exchange: dlx, x-dead-letter-routing-key: b } }
  - { name: dead-a, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: dead-b, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
bindings:
  - { source: dlx, destination: dead-a, routing_key: a }
  - { source: dlx, destination: dead-b, routing_key: b }
workloads:
  - { name: f, publish: { exchange: "", routing_key: full, via: rabbit2, rate: 10/s, start: 1s, stop: 40s, confirms: true } }
  - { name: o, publish: { exchange: "", routing_key: once, via: rabbit2, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: l, publish: { exchange: "", routing_key: least, via: rabbit3, rate: 20/s, start: 1s, stop: 40s, confirms: true } }
  - { name: fcon, consume: { queue: full, via: rabbit3, prefetch: 5, ack: manual, processing_time: 20ms, start: 28s, stop: 31s } }
chaos:
  - { at: 12s, kill: rabbit1 }
  - { at: 24s, start: rabbit1 }
settle: 10s
