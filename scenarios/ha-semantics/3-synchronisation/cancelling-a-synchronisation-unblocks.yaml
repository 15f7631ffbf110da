# yaml-language-server: $schema=../../scenario.schema.json
name: cancelling-a-synchronisation-unblocks
description: >-
  New messages wait for a synchronisation even if a consumer is idle, until `cancel_sync_queue` ends it and
  leaves the mirror unsynchronised.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
links:
  - { between: all, bandwidth: 4Mbit }    # 20 MB take 40 s
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: import, publish: { routing_key: orders, via: rabbit1, messages: 2000, confirms: true, body: 10kB } }
  - { name: stuck, consume: { queue: orders, via: rabbit1, prefetch: 2000, ack: never } }
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, start: 3s, stop: 56s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, start: 3s, stop: 19s } }
  - { name: relief, consume: { queue: orders, via: rabbit1, start: 55s } }
chaos:
  - { at: 3s, rabbitmqctl: 'set_policy ha ^orders$ ''{"ha-mode":"all","ha-sync-batch-size":2}''' }
  - { at: 10s, rabbitmqctl: sync_queue orders }
  - { at: 20s, rabbitmqctl: cancel_sync_queue orders }
settle: 10s
drain: false    # emptying the queue at the end would synchronise the mirror
expect:
  other_damage: any
  workloads: { warehouse: { delivered: "< 24" } }    # of the 32 that are published before it stops
  availability: { longest_without_confirm: "< 34s" }
  at: [{ time: end, queues: { orders: { mirrors: [rabbit2], synchronised_mirrors: [] } } }]
