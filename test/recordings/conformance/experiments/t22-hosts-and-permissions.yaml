name: t22-hosts-and-permissions
description: "Virtual hosts, users, permissions and limits, including changes under load."
nodes: [rabbit1, rabbit2]
vhosts:
  - { name: shop, limits: { max-connections: 3, max-queues: 2 } }
users:
  - { name: shop }
  - { name: warehouse }
  - { name: stranger }
  - { name: sensor }
  - { name: clerk, limits: { max-connections: 1 } }
permissions:
  - { user: shop, configure: "", write: "^orders$", read: "" }
  - { user: warehouse, configure: "^warehouse\\.", write: "^warehouse\\.", read: "^(warehouse\\.|orders$)" }
  - { user: sensor, configure: ".*", write: ".*", read: ".*" }
  - { user: guest, vhost: shop, configure: ".*", write: ".*", read: ".*" }
  - { user: clerk, vhost: shop, configure: "", write: "", read: "^orders$" }
topic_permissions:
  - { user: sensor, exchange: measurements, write: "^{username}\\.", read: "^public" }
exchanges:
  - { name: orders, type: fanout, durable: true }
  - { name: measurements, type: topic, durable: true }
queues:
  - { name: warehouse.in, durable: true }
  - { name: ledger, durable: true }
  - { name: everything, durable: true }
  - { name: orders, durable: true }
  - { name: orders, vhost: shop, durable: true }
  - { name: dead, vhost: shop, durable: true }
bindings:
  - { source: orders, destination: warehouse.in }
  - { source: orders, destination: ledger }
  - { source: measurements, destination: everything, routing_key: "#" }
policies:
  - { name: mirrored, vhost: shop, pattern: "^orders$", definition: { ha-mode: all } }
workloads:
  - { name: orders, publish: { user: shop, exchange: orders, via: rabbit2, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: past-the-exchange, publish: { user: shop, routing_key: ledger, rate: 20/s, messages: 1, start: 1s, confirms: true, reconnect: never } }
  - { name: goods, consume: { user: warehouse, queue: warehouse.in, via: rabbit2, start: 500ms } }
  - { name: curious, consume: { user: warehouse, queue: ledger, start: 1s, reconnect: never } }
  - { name: builder, consume: { user: warehouse, queue: mine, declare: { durable: true }, start: 1s, reconnect: never } }
  - { name: outsider, consume: { user: stranger, queue: ledger, start: 1s, reconnect: never } }
  - { name: auditor, consume: { queue: ledger, start: 500ms } }
  - { name: own, publish: { user: sensor, exchange: measurements, routing_key: sensor.heat, rate: 20/s, messages: 10, start: 1s, confirms: true } }
  - { name: foreign, publish: { user: sensor, exchange: measurements, routing_key: other.heat, rate: 20/s, messages: 1, start: 1s, confirms: true, reconnect: never } }
  - { name: spy, consume: { user: sensor, queue: theirs, declare: { durable: true }, bind: [{ exchange: measurements, routing_key: "#" }], start: 1s, reconnect: never } }
  - { name: later, publish: { user: sensor, exchange: measurements, routing_key: other.heat, rate: 20/s, messages: 10, start: 9s, confirms: true } }
  - { name: everybody, publish: { routing_key: orders, rate: 10/s, messages: 240, start: 1s, confirms: true } }
  - { name: customers, publish: { vhost: shop, routing_key: orders, rate: 10/s, messages: 240, start: 1s, confirms: true } }
  - { name: house, consume: { vhost: shop, user: clerk, queue: orders, via: rabbit2, prefetch: 5, start: 1s } }
  - { name: second-clerk, consume: { vhost: shop, user: clerk, queue: orders, start: 2s, reconnect: never } }
  - { name: third, get: { vhost: shop, queue: dead, every: 500ms, start: 3s, stop: 8s, ack: auto } }
  - { name: fourth, get: { vhost: shop, queue: dead, every: 500ms, start: 4s, ack: auto, reconnect: never } }
  - { name: desk, consume: { vhost: office, queue: letters, declare: { durable: true }, start: 10s, reconnect: 500ms } }
chaos:
  - { at: 4s, rabbitmqctl: clear_topic_permissions sensor measurements, on: rabbit1 }
  - { at: 5s, amqp: { queue.declare: { queue: one-too-many } }, vhost: shop }
  - { at: 6s, rabbitmqctl: list_queues -p shop name policy, on: rabbit2 }
  - { at: 7s, amqp: { queue.declare: { queue: letters, passive: true } } }
  - { at: 9s, rabbitmqctl: add_vhost office, on: rabbit1 }
  - { at: 13s, rabbitmqctl: "set_permissions -p office guest '.*' '.*' '.*'", on: rabbit2 }
  - { at: 18s, rabbitmqctl: delete_vhost shop, on: rabbit2 }
settle: 8s
