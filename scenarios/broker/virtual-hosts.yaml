# yaml-language-server: $schema=../scenario.schema.json
name: virtual-hosts
description: >-
  Queues with the same name in three virtual hosts are independent, and so are policies, permissions and
  limits. Virtual host `shop` allows three connections and two queues: a fourth client is refused until
  another disconnects, and a third queue fails with 406. `office` is added at runtime, and nobody can connect
  to it until permissions are granted. Deleting `shop` deletes its queues, which cancels consumers, and then
  closes its connections with 320; clients that reconnect are refused. The other virtual hosts are
  unaffected.
rabbitmq: "3.10"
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
  # The clerk already has one connection. The next client takes the third slot, and the one after it waits until that is
  # free.
  - { name: second-clerk, consume: { vhost: shop, user: clerk, queue: orders, start: 2s } }
  - { name: third, get: { vhost: shop, queue: dead, every: 100ms, start: 3s, stop: 8s, ack: auto } }
  - { name: fourth, get: { vhost: shop, queue: dead, every: 100ms, start: 4s, ack: auto } }
  - { name: desk, consume: { vhost: office, queue: letters, declare: { durable: true }, start: 10s } }

chaos:
  # This step's client briefly takes the third slot.
  - { at: 2500ms, amqp: { queue.declare: { queue: one-too-many } }, vhost: shop }
  - { at: 6s, rabbitmqctl: list_queues -p shop name policy, on: rabbit2 }
  - { at: 7s, amqp: { queue.declare: { queue: letters, passive: true } } }
  - { at: 9s, rabbitmqctl: add_vhost office, on: rabbit1 }
  - { at: 12s, rabbitmqctl: "set_permissions -p office guest '.*' '.*' '.*'", on: rabbit2 }
  - { at: 16s, rabbitmqctl: delete_vhost shop, on: rabbit2 }
settle: 3s

expect:
  # Only for the default virtual host: a message that is in flight in `shop` is lost with it.
  queues: { orders: { confirmed_lost: 0 } }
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
  other_damage: any
