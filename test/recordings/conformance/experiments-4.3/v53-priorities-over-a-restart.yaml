name: v53-priorities-over-a-restart
description: "A classic priority queue and a quorum queue with unacknowledged messages, across a killed node."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: cq, declare_on: rabbit1, arguments: { x-max-priority: 5 } }
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: c, publish: { exchange: "", routing_key: cq, via: rabbit1, rate: 20/s, messages: 24, start: 1s, confirms: true, priority: [0, 5, 2, 9] } }
  - { name: q, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 20/s, messages: 24, start: 1s, confirms: true, priority: [0, 5, 2, 9] } }
  - { name: chold, consume: { queue: cq, via: rabbit2, prefetch: 5, ack: never, start: 4s, reconnect: 100s, resubscribe: false } }
  - { name: qhold, consume: { queue: qq, via: rabbit2, prefetch: 5, ack: never, start: 4s, reconnect: 100s, resubscribe: false } }
  - { name: ctake, consume: { queue: cq, via: rabbit3, prefetch: 1, ack: manual, processing_time: 20ms, start: 32s } }
  - { name: qtake, consume: { queue: qq, via: rabbit3, ack: auto, start: 32s } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 12s, start: rabbit1 }
  - { at: 36s, kill_client: [qhold] }
settle: 8s
