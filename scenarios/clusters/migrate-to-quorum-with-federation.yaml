# yaml-language-server: $schema=../scenario.schema.json
name: migrate-to-quorum-with-federation
description: >-
  Moves two mirrored queues to quorum queues in a second virtual host, under traffic. The new queues are federated with
  the old ones, so the consumers move first and pull the backlog over. The publisher follows, and the old queues are
  deleted when they are empty. Moved messages arrive from the default exchange, with the queue's name as their routing
  key.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
vhosts:
  - { name: next }
policies:
  - { name: ha, pattern: "^(orders|archive)$", definition: { ha-mode: all, ha-sync-mode: automatic } }
exchanges:
  - { name: shop, type: direct }
  - { name: shop, vhost: next, type: direct }
queues:
  - { name: orders }
  - { name: archive }
  - { name: orders, vhost: next, type: quorum }
  - { name: archive, vhost: next, type: quorum }
bindings:
  - { source: shop, destination: orders, routing_key: new }
  - { source: shop, destination: archive, routing_key: new }
  - { source: shop, destination: orders, routing_key: new, vhost: next }
  - { source: shop, destination: archive, routing_key: new, vhost: next }

workloads:
  - { name: checkout-old, publish: { exchange: shop, routing_key: new, via: rabbit1, rate: 20/s, start: 1s, stop: 15s, confirms: true } }
  - { name: billing-old, consume: { queue: orders, via: rabbit2, prefetch: 10, processing_time: 10ms, stop: 5s } }
  - { name: archiver-old, consume: { queue: archive, via: rabbit3, prefetch: 10, stop: 5s } }
  - { name: billing, consume: { vhost: next, queue: orders, via: rabbit2, prefetch: 10, processing_time: 10ms, start: 7s } }
  - { name: archiver, consume: { vhost: next, queue: archive, via: rabbit3, prefetch: 10, start: 7s } }
  - { name: checkout, publish: { vhost: next, exchange: shop, routing_key: new, via: rabbit1, rate: 20/s, start: 15s, stop: 25s, confirms: true } }

chaos:
  - at: 2s
    rabbitmqctl: |
      set_parameter -p next federation-upstream old '{"uri":"amqp:///%2F"}'
  - at: 4s
    rabbitmqctl: |
      set_policy -p next --apply-to queues federated '^(orders|archive)$' '{"federation-upstream":"old"}'
  - { at: 18s, rabbitmqctl: clear_policy -p next federated }
  - { at: 20s, rabbitmqctl: clear_parameter -p next federation-upstream old }
  - { at: 22s, rabbitmqctl: delete_queue orders --if-empty }
  - { at: 23s, rabbitmqctl: delete_queue archive --if-empty }

expect:
  stuck: 0
  messages: { confirmed_lost: 0, duplicated: 0 }
