name: v57-what-an-operator-does
description: "An operator purges and deletes a queue, changes a virtual host limit and restarts a node under load."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit2 }
  - { name: old, declare_on: rabbit3 }
workloads:
  - { name: q, publish: { exchange: "", routing_key: qq, via: [rabbit1, rabbit2], rate: 10/s, start: 1s, stop: 48s, confirms: true, republish_unconfirmed: true } }
  - { name: c, publish: { exchange: "", routing_key: cq, via: rabbit3, rate: 10/s, start: 1s, stop: 48s, confirms: true } }
  - { name: o, publish: { exchange: "", routing_key: old, via: rabbit1, rate: 10/s, start: 1s, stop: 48s, confirms: true, mandatory: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit1, rabbit3], prefetch: 10, ack: manual, processing_time: 20ms, start: 1s } }
chaos:
  - { at: 12s, rabbitmqctl: "purge_queue old", on: rabbit1 }
  - { at: 17s, rabbitmqctl: "set_vhost_limits '{\"max-queues\":3}'", on: rabbit1 }
  - { at: 22s, amqp: { queue.declare: { queue: fourth, durable: true } }, via: rabbit2 }
  - { at: 23s, rabbitmqctl: "delete_queue old", on: rabbit2 }
  - { at: 28s, amqp: { queue.declare: { queue: fourth, durable: true } }, via: rabbit2 }
  - { at: 30s, rabbitmqctl: "stop", on: rabbit2 }
  - { at: 38s, start: rabbit2 }
settle: 12s
