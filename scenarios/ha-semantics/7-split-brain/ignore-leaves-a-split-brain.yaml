# yaml-language-server: $schema=../../scenario.schema.json
name: ignore-leaves-a-split-brain
description: >-
  With `ignore`, both sides lead the queue and deliver the same messages, and the split-brain lasts until one
  side restarts and forgets what it declared.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
net_ticktime: 8s
cluster_partition_handling: ignore
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, messages: 10, start: 1s, confirms: true } }
  - { name: left, consume: { queue: orders, via: rabbit1, start: 20s } }
  - { name: right, consume: { queue: orders, via: rabbit2, start: 20s } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 40s }
  - { at: 30s, amqp: { queue.declare: { queue: invoices, durable: true } }, via: rabbit1 }
  - { at: 58s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 66s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 78s, amqp: { queue.bind: { queue: invoices, exchange: amq.fanout } }, via: rabbit1 }
settle: 4s
matrix:
  chaos.2.rabbitmqctl: [list_policies, stop_app]
expect:
  other_damage: any
  duplicates: 10
  when:
    list_policies: { ends: partitioned, timeline: [{ event: amqp_reply, method: queue.bind, code: 200 }] }
    stop_app:
      ends: healthy
      timeline: [{ event: amqp_reply, method: queue.bind, code: 404 }]
      at: [{ time: end, queues: { orders: { leader: rabbit2, mirrors: [rabbit1] } } }]
