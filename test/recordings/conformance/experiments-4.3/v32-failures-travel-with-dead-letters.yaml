name: v32-failures-travel-with-dead-letters
description: "Failed deliveries accumulate towards the delivery limit across a dead-letter retry queue."
rabbitmq: "4.3"
nodes: [rabbit1]
queues:
  - { name: work, durable: true, arguments: { x-queue-type: quorum, x-delivery-limit: 3, x-dead-letter-exchange: "", x-dead-letter-routing-key: wait } }
  - { name: wait, durable: true, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
workloads:
  - { name: jobs, publish: { exchange: "", routing_key: work, via: rabbit1, rate: 100/s, messages: 10, start: 1s, confirms: true } }
  - { name: rejects, consume: { queue: work, via: rabbit1, prefetch: 10, fail: 100%, start: 500ms, stop: 8s } }
  - { name: requeues, consume: { queue: work, via: rabbit1, prefetch: 10, fail: 100%, requeue: true, start: 8500ms } }
chaos:
  - { at: 16s, rabbitmqctl: "list_queues name messages", on: rabbit1 }
settle: 3s
