name: v41-stop-and-start
description: "stop_app and start_app on one node, with priorities, unacknowledged deliveries and every queue type."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: main, type: topic, arguments: { alternate-exchange: rest } }
  - { name: rest, type: fanout }
queues:
  - { name: urgent, declare_on: rabbit2, arguments: { x-max-priority: 5 } }
  - { name: qq, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: unrouted, declare_on: rabbit1 }
bindings:
  - { source: main, destination: urgent, routing_key: "order.*" }
  - { source: main, destination: qq, routing_key: "order.#" }
  - { source: rest, destination: unrouted }
workloads:
  - { name: keep, publish: { exchange: main, routing_key: [order.a, order.b.c, other], via: rabbit1, rate: 15/s, start: 1s, stop: 35s, confirms: true, mandatory: true, priority: [0, 5, 2] } }
  - { name: lose, publish: { exchange: main, routing_key: order.t, via: rabbit3, rate: 10/s, start: 1s, stop: 35s, confirms: true, persistent: false } }
  - { name: hold, consume: { queue: urgent, via: rabbit3, prefetch: 20, ack: never, start: 4s } }
  - { name: qhold, consume: { queue: qq, via: rabbit2, prefetch: 20, ack: never, start: 4s, reconnect: 100s } }
chaos:
  - { at: 9s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 20s, rabbitmqctl: start_app, on: rabbit2 }
settle: 8s
