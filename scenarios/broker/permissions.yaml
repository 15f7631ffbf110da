# yaml-language-server: $schema=../scenario.schema.json
name: permissions
description: >-
  Permissions are patterns for what a user may configure (declare and delete), write to (publish, and bind a queue) and
  read from (consume, and bind to an exchange). User `shop` may only publish to `orders`, and `warehouse` may only
  consume from its own queues. When either tries anything else, the broker refuses and closes the channel with 403. A
  user with no permissions in a virtual host cannot connect to it. Workloads without a user connect as `guest`, who has
  full permissions.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
users: [{ name: shop }, { name: warehouse }, { name: stranger }]
permissions:
  - { user: shop, configure: "", write: "^orders$", read: "" }
  - { user: warehouse, configure: "^warehouse\\.", write: "^warehouse\\.", read: "^(warehouse\\.|orders$)" }
exchanges:
  - { name: orders, type: fanout, durable: true }
queues:
  - { name: warehouse.in, durable: true }
  - { name: ledger, durable: true }
bindings:
  - { source: orders, destination: warehouse.in }
  - { source: orders, destination: ledger }

workloads:
  - { name: orders, publish: { user: shop, exchange: orders, via: rabbit2, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: past-the-exchange, publish: { user: shop, routing_key: ledger, rate: 20/s, messages: 5, start: 1s, confirms: true, reconnect: never } }
  - { name: goods, consume: { user: warehouse, queue: warehouse.in, via: rabbit2, start: 500ms } }
  - { name: curious, consume: { user: warehouse, queue: ledger, start: 1s, reconnect: never } }
  - { name: outsider, consume: { user: stranger, queue: ledger, start: 1s, reconnect: never } }
  - { name: auditor, consume: { queue: ledger, start: 500ms } }
settle: 6s

expect:
  workloads:
    orders: { confirmed: 40, confirmed_lost: 0 }
    past-the-exchange: { confirmed: 0, unconfirmed_lost: { min: 1 } }
    goods: { delivered: 40 }
    auditor: { delivered: 40 }
    curious: { delivered: 0 }
    outsider: { delivered: 0 }
  at:
    - { time: 3s, clients: { outsider: disconnected, goods: connected } }
  timeline:
    - { event: channel_closed, workload: past-the-exchange, code: 403, text: "ACCESS_REFUSED - access to exchange 'amq.default' in vhost '/' refused for user 'shop'", count: 1 }
    - { event: channel_closed, workload: curious, code: 403, text: "ACCESS_REFUSED - access to queue 'ledger' in vhost '/' refused for user 'warehouse'", count: 1 }
    - { event: connection_opened, workload: outsider, never: true }
  other_damage: any
