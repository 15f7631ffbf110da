# yaml-language-server: $schema=../../scenario.schema.json
name: removed-messages-stay-removed
description: >-
  A failover brings back nothing that was acknowledged, rejected, purged or deleted, and the new leader keeps
  requeued messages and the length limit.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ., definition: { ha-mode: all, max-length: 5 } }
queues: [{ name: acked }, { name: auto }, { name: rejected }, { name: purged }, { name: deleted }, { name: requeued }]
workloads:
  - name: shop
    publish: { routing_key: [acked, auto, rejected, purged, deleted, requeued], messages: 18, start: 1s, stop: 3s, confirms: true }
  - { name: warehouse, consume: { queue: acked, start: 3s, stop: 5s } }
  - { name: audit, consume: { queue: auto, ack: auto, start: 3s, stop: 5s } }
  - { name: faulty, consume: { queue: rejected, fail: 100%, start: 3s, stop: 5s } }
  - { name: leaving, consume: { queue: requeued, ack: never, start: 3s, stop: 5s } }
  - { name: late, publish: { routing_key: requeued, via: rabbit2, messages: 3, start: 11s, confirms: true } }
chaos:
  - { at: 3s, amqp: { queue.purge: { queue: purged } } }
  - { at: 4s, amqp: { queue.delete: { queue: deleted } } }
  - { at: 8s, kill: rabbit1 }
settle: 6s
expect:
  other_damage: any
  messages: { drained_deliveries: 5 }
  queues: { requeued: { drained_deliveries: 5 } }
  timeline: [{ event: queue_promoted, queue: deleted, never: true }]
