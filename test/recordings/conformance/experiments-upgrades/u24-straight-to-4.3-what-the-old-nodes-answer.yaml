name: u24-straight-to-4.3-what-the-old-nodes-answer
description: "How the remaining 3.13 nodes respond after one node is started as 4.3."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit3 }
workloads:
  - { name: qpub2, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 52s, confirms: true, mandatory: true } }
  - { name: qpub3, publish: { exchange: "", routing_key: qq, via: rabbit3, rate: 20/s, start: 1s, stop: 52s, confirms: true, mandatory: true } }
  - { name: cpub2, publish: { exchange: "", routing_key: cq, via: rabbit2, rate: 20/s, start: 1s, stop: 52s, confirms: true, mandatory: true } }
  - { name: cpub3, publish: { exchange: "", routing_key: cq, via: rabbit3, rate: 20/s, start: 1s, stop: 52s, confirms: true, mandatory: true } }
  - { name: qcon, consume: { queue: qq, via: rabbit2, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: ccon, consume: { queue: cq, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: late, consume: { queue: cq, via: rabbit2, prefetch: 10, ack: manual, start: 26s } }
chaos:
  - { at: 5s, upgrade: [rabbit1], to: '4.3', give_up: 20s }
  - { at: 22s, amqp: { queue.declare: { queue: qq, passive: true } }, via: rabbit2 }
  - { at: 24s, amqp: { queue.declare: { queue: new, durable: true } }, via: rabbit3 }
  - { at: 28s, amqp: { basic.get: { queue: cq } }, via: rabbit3 }
  - { at: 30s, rabbitmqctl: list_queues name type messages, on: rabbit2 }
  - { at: 33s, rabbitmqctl: list_users, on: rabbit3 }
  - { at: 36s, rabbitmqctl: list_policies, on: rabbit3 }
  - { at: 39s, rabbitmqctl: cluster_status, on: rabbit2 }
  - { at: 43s, kill_client: qpub2 }
  - { at: 43s, kill_client: cpub3 }
settle: 5s
