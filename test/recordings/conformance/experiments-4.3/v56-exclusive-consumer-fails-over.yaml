name: v56-exclusive-consumer-fails-over
description: "An exclusive consumer and its standby, across a lost connection and a killed node."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: only, declare_on: rabbit1 }
  - { name: bad, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-delivery-limit: 5, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
workloads:
  - { name: o, publish: { exchange: "", routing_key: only, via: rabbit1, rate: 10/s, start: 1s, stop: 40s, confirms: true } }
  - { name: b, publish: { exchange: "", routing_key: bad, via: rabbit3, rate: 10/s, start: 1s, stop: 40s, confirms: true } }
  - { name: first, consume: { queue: only, via: rabbit2, prefetch: 5, ack: manual, processing_time: 50ms, exclusive: true, start: 1s, reconnect: 3s } }
  - { name: second, consume: { queue: only, via: rabbit3, prefetch: 5, ack: manual, processing_time: 50ms, exclusive: true, start: 2s, reconnect: 1s } }
  - { name: refuses, consume: { queue: bad, via: rabbit2, prefetch: 5, ack: manual, fail: 100%, requeue: true, processing_time: 10ms, start: 1s, reconnect: 2s } }
chaos:
  - { at: 10s, kill_client: [first, refuses] }
  - { at: 20s, kill: rabbit2 }
  - { at: 28s, start: rabbit2 }
settle: 12s
