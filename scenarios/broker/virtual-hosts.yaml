# yaml-language-server: $schema=../scenario.schema.json
name: virtual-hosts
description: >-
  Queues of the same name in three virtual hosts have nothing to do with each other. A policy, a permission and a limit
  each belong to one virtual host. `shop` allows three connections and two queues. A fourth client is refused until
  another leaves, and a third queue is refused with 406. `office` is added while the cluster runs, and no user may enter
  before permissions are set. When `shop` is deleted, its queues go first, so consumers are cancelled. Then its
  connections are closed with 320, and clients that come back find no such virtual host. The other virtual hosts notice
  nothing.

nodes: [rabbit1, rabbit2]
vhosts:
  - { name: shop, limits: { max-connections: 3, max-queues: 2 } }
users: [{ name: clerk, limits: { max-connections: 1 } }]
permissions:
  - { user: guest, vhost: shop, configure: ".*", write: ".*", read: ".*" }
  - { user: clerk, vhost: shop, configure: "", write: "", read: "^orders$" }
policies: [{ name: mirrored, vhost: shop, pattern: "^orders$", definition: { ha-mode: all } }]
exchanges: [{ name: failed, vhost: shop, type: fanout }]
queues:
  - { name: orders }
  - { name: orders, vhost: shop, arguments: { x-dead-letter-exchange: failed } }
  - { name: dead, vhost: shop }
bindings: [{ source: failed, vhost: shop, destination: dead }]

workloads:
  - { name: everybody, publish: { routing_key: orders, rate: 10/s, start: 1s, stop: 25s, confirms: true } }
  - { name: customers, publish: { vhost: shop, routing_key: orders, rate: 10/s, start: 1s, stop: 25s, confirms: true } }
  - { name: house, consume: { vhost: shop, user: clerk, queue: orders, via: rabbit2, prefetch: 5, fail: 20%, start: 1s } }
  # The clerk has one connection already. The next client gets the third place, and the client after it waits until that
  # place is free.
  - { name: second-clerk, consume: { vhost: shop, user: clerk, queue: orders, start: 2s } }
  - { name: third, get: { vhost: shop, queue: dead, every: 100ms, start: 3s, stop: 8s, ack: auto } }
  - { name: fourth, get: { vhost: shop, queue: dead, every: 100ms, start: 4s, ack: auto } }
  - { name: desk, consume: { vhost: office, queue: letters, declare: { durable: true }, start: 10s } }

chaos:
  # Its client takes the third place for a moment.
  - { at: 2500ms, amqp: { queue.declare: { queue: one-too-many } }, vhost: shop }
  - { at: 6s, rabbitmqctl: list_queues -p shop name policy, on: rabbit2 }
  - { at: 7s, amqp: { queue.declare: { queue: letters, passive: true } } }
  - { at: 9s, rabbitmqctl: add_vhost office, on: rabbit1 }
  - { at: 12s, rabbitmqctl: "set_permissions -p office guest '.*' '.*' '.*'", on: rabbit2 }
  - { at: 16s, rabbitmqctl: delete_vhost shop, on: rabbit2 }
settle: 3s

expect:
  messages: { confirmed_lost: 0 }
  workloads:
    everybody: { published: 239, confirmed: 239, drained: 239 }
    customers: { skipped_while_disconnected: { min: 80 } }
    second-clerk: { delivered: 0 }
    third: { delivered: { min: 1 } }
    fourth: { delivered: { min: 1 } }
  at:
    - { time: 6s, queues: { orders: { mirrors: [] }, shop/orders: { mirrors: [rabbit2] } }, clients: { second-clerk: disconnected, fourth: disconnected } }
    - { time: 11s, clients: { fourth: connected, desk: disconnected } }
    - { time: 20s, queues: { orders: { state: running }, shop/orders: absent, shop/dead: absent, office/letters: { state: running } }, clients: { desk: connected, customers: disconnected, house: disconnected } }
  timeline:
    - { event: amqp_reply, code: 406, text: "PRECONDITION_FAILED - cannot declare queue 'one-too-many': queue limit in vhost 'shop' (2) is reached", count: 1 }
    - { event: amqp_reply, code: 404, text: "NOT_FOUND - no queue 'letters' in vhost '/'", count: 1 }
    - { event: operator, command: list_queues -p shop name policy, output: "Timeout: 60.0 seconds ...\nListing queues for vhost shop ...\nname\tpolicy\norders\tmirrored\ndead\t", count: 1 }
    - { event: consumer_cancelled, workload: house, queue: shop/orders, count: 1, after: 16s }
    - { event: connection_lost, code: 320, text: "CONNECTION_FORCED - vhost 'shop' is deleted", count: 3 }
