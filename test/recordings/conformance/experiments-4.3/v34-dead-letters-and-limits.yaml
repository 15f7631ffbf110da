name: v34-dead-letters-and-limits
description: "Expired, rejected and overflowing messages are dead-lettered while one target's node is down."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: dlx, type: direct }
queues:
  - { name: short, declare_on: rabbit1, arguments: { x-message-ttl: 500, x-dead-letter-exchange: dlx, x-dead-letter-routing-key: expired } }
  - { name: full, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-max-length: 20, x-dead-letter-exchange: dlx, x-dead-letter-routing-key: crowded } }
  - { name: refused, declare_on: rabbit2, arguments: { x-queue-type: quorum, x-dead-letter-exchange: dlx, x-dead-letter-routing-key: rejected } }
  - { name: expired, declare_on: rabbit3 }
  - { name: crowded, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: rejected, declare_on: rabbit3 }
  - { name: strict, declare_on: rabbit1, arguments: { x-max-length: 30, x-overflow: reject-publish } }
bindings:
  - { source: dlx, destination: expired, routing_key: expired }
  - { source: dlx, destination: crowded, routing_key: crowded }
  - { source: dlx, destination: rejected, routing_key: rejected }
workloads:
  - { name: a, publish: { exchange: "", routing_key: short, via: rabbit1, rate: 10/s, start: 1s, stop: 30s, confirms: true } }
  - { name: b, publish: { exchange: "", routing_key: full, via: rabbit1, rate: 10/s, start: 1s, stop: 30s, confirms: true } }
  - { name: c, publish: { exchange: "", routing_key: refused, via: rabbit1, rate: 10/s, start: 1s, stop: 30s, confirms: true } }
  - { name: d, publish: { exchange: "", routing_key: strict, via: rabbit2, rate: 10/s, start: 1s, stop: 30s, confirms: true } }
  - { name: no, consume: { queue: refused, via: rabbit2, prefetch: 5, ack: manual, fail: 100%, requeue: false, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 8s, kill: rabbit3 }
  - { at: 20s, start: rabbit3 }
settle: 12s
