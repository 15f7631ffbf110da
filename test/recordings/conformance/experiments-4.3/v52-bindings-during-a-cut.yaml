name: v52-bindings-during-a-cut
description: "Both sides declare bindings and publish mandatory messages during a 40 s partition."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
exchanges:
  - { name: orders, type: topic, arguments: { alternate-exchange: rest } }
  - { name: rest, type: fanout }
  - { name: plain, type: direct }
queues:
  - { name: all, declare_on: rabbit1 }
  - { name: lost, declare_on: rabbit3 }
bindings:
  - { source: orders, destination: all, routing_key: "order.#" }
  - { source: rest, destination: lost }
workloads:
  - { name: p1, publish: { exchange: orders, routing_key: [order.new, invoice.new], via: rabbit1, rate: 10/s, start: 1s, stop: 60s, confirms: true, mandatory: true } }
  - { name: p3, publish: { exchange: orders, routing_key: [order.new, invoice.new], via: rabbit3, rate: 10/s, start: 1s, stop: 60s, confirms: true, mandatory: true } }
  - { name: d1, publish: { exchange: plain, routing_key: k, via: rabbit1, rate: 5/s, start: 1s, stop: 60s, confirms: true, mandatory: true } }
  - { name: d3, publish: { exchange: plain, routing_key: k, via: rabbit3, rate: 5/s, start: 1s, stop: 60s, confirms: true, mandatory: true } }
chaos:
  - { at: 6s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 40s }
  - { at: 20s, amqp: { queue.declare: { queue: invoices, durable: true } }, via: rabbit2 }
  - { at: 21s, amqp: { queue.bind: { queue: invoices, exchange: orders, routing_key: "invoice.*" } }, via: rabbit2 }
  - { at: 22s, amqp: { queue.bind: { queue: invoices, exchange: plain, routing_key: k } }, via: rabbit1 }
  - { at: 10s, amqp: { queue.bind: { queue: lost, exchange: plain, routing_key: k } }, via: rabbit3 }
settle: 10s
