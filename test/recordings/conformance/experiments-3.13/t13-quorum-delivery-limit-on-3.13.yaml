name: t13-quorum-delivery-limit-on-3.13
description: "A quorum queue dead-letters messages that exceed x-delivery-limit 3."
rabbitmq: "3.13"
nodes: [rabbit1]
exchanges: [ { name: dlx, type: fanout, durable: true } ]
queues:
  - { name: work, durable: true, arguments: { x-queue-type: quorum, x-delivery-limit: 3, x-dead-letter-exchange: dlx } }
  - { name: dead, durable: true }
bindings: [ { source: dlx, destination: dead, routing_key: "" } ]
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: work, via: rabbit1, rate: 50/s, messages: 40, start: 500ms, confirms: true } }
  - { name: con1, consume: { queue: work, via: rabbit1, prefetch: 5, ack: manual, fail: 100%, requeue: true, start: 2s } }
settle: 8s
