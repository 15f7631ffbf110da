# yaml-language-server: $schema=../../scenario.schema.json
name: exclusive-queues-are-not-mirrored
description: >-
  An exclusive queue gets no mirrors, whatever the policy says, so it is lost with its node, even if it is
  durable.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
workloads:
  - name: shop
    publish: { routing_key: orders, via: rabbit1, messages: 10, confirms: true,
               declare: { durable: true, exclusive: true } }
chaos:
  - { at: 4s, kill: rabbit1, for: 3s }
  - { at: 22s, amqp: { queue.declare: { queue: orders, passive: true } }, via: rabbit2 }
settle: 3s
matrix:
  workloads.shop.publish.declare.exclusive: [true, false]
expect:
  other_damage: any
  when:
    true: { lost: 10, timeline: [{ event: queue_promoted, never: true }, { event: amqp_reply, code: 404 }] }
    false: { lost: 0, timeline: [{ event: queue_promoted, node: rabbit2 }, { event: amqp_reply, code: 200 }] }
