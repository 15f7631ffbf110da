# yaml-language-server: $schema=../../scenario.schema.json
name: exclusive-queues-are-not-mirrored
description: >-
  An exclusive queue gets no mirrors, whatever the policy says, so it is lost with its node.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
workloads:
  - name: shop
    publish: { routing_key: orders, via: rabbit1, messages: 10, confirms: true,
               declare: { durable: true, exclusive: true } }
chaos:
  - { at: 4s, kill: rabbit1 }
settle: 5s
matrix:
  workloads.shop.publish.declare.exclusive: [true, false]
expect:
  not_recovered: any
  when:
    true: { lost: 10, timeline: [{ event: queue_promoted, never: true }] }
    false: { lost: 0, timeline: [{ event: queue_promoted, node: rabbit2 }] }
