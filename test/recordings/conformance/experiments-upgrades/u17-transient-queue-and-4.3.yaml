name: u17-transient-queue-and-4.3
description: "A 4.2 node is upgraded to 4.3 while a transient non-exclusive queue exists."
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq, declare_on: rabbit2 }
  - { name: transient.two, declare_on: rabbit2, durable: false }
workloads:
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: [rabbit2, rabbit3, rabbit1], rate: 20/s, start: 1s, stop: 55s, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit3, rabbit1, rabbit2], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
  - { name: tpub, publish: { exchange: "", routing_key: transient.two, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 1s, stop: 20s, confirms: true, mandatory: true } }
  - { name: tcon, consume: { queue: transient.two, via: [rabbit3, rabbit1, rabbit2], prefetch: 10, ack: manual, start: 1s, stop: 20s } }
chaos:
  - { at: 4s, upgrade: [rabbit1], to: '4.3', give_up: 15s }
  - { at: 19s, rabbitmqctl: list_queues name type durable pid state, on: rabbit2 }
  - { at: 22s, amqp: { queue.delete: { queue: transient.two } }, via: rabbit2 }
  - { at: 24s, upgrade: [rabbit1, rabbit2, rabbit3], to: '4.3', pause: 5s, give_up: 15s }
  - { at: 54s, amqp: { queue.declare: { queue: transient.new, durable: false } }, via: rabbit1 }
settle: 5s
