# yaml-language-server: $schema=../scenario.schema.json
name: migrate-to-quorum-with-federation
description: >-
  Moves a mirrored queue to a quorum queue in a second virtual host, under traffic. The new queue is federated with the
  old one, so the consumer moves first and pulls the backlog over. The publisher follows, and the old queue is deleted
  when it is empty.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
vhosts:
  - { name: next, default_queue_type: quorum }
policies:
  - { name: ha, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic } }
  - { name: federated, vhost: next, pattern: "^orders$", apply-to: queues, definition: { federation-upstream: old } }
parameters:
  - { component: federation-upstream, vhost: next, name: old, value: { uri: "amqp:///%2F", prefetch-count: 10 } }
queues:
  - { name: orders }
  - { name: orders, vhost: next }

workloads:
  - { name: checkout-old, publish: { routing_key: orders, via: rabbit1, rate: 20/s, start: 1s, stop: 15s, confirms: true } }
  - { name: billing-old, consume: { queue: orders, via: rabbit2, prefetch: 10, processing_time: 10ms, stop: 5s } }
  - { name: billing, consume: { vhost: next, queue: orders, via: rabbit2, prefetch: 10, processing_time: 10ms, start: 7s } }
  - { name: checkout, publish: { vhost: next, routing_key: orders, via: rabbit1, rate: 20/s, start: 15s, stop: 25s, confirms: true } }

chaos:
  - { at: 18s, rabbitmqctl: clear_policy -p next federated }
  - { at: 22s, amqp: { queue.delete: { queue: orders, if_empty: true } } }

expect:
  stuck: 0
  messages: { confirmed_lost: 0, duplicated: 0 }
