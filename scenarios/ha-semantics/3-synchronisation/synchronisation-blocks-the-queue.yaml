# yaml-language-server: $schema=../../scenario.schema.json
name: synchronisation-blocks-the-queue
description: >-
  While a queue synchronises a mirror, it confirms and delivers nothing, even to clients on the leader's node.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
links:
  - { between: all, bandwidth: 16Mbit }    # 30 MB take 15 s
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic, ha-sync-batch-size: 2 } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: import, publish: { routing_key: orders, via: rabbit1, messages: 1500, start: 3s, confirms: true, body: 20kB } }
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, start: 3s, stop: 40s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, prefetch: 1, processing_time: 500ms, start: 3s } }
chaos:
  - { at: 1s, kill: rabbit2, for: 6s }
settle: 5s
matrix:
  policies.ha.definition.ha-sync-mode: [automatic, manual]
expect:
  when:
    automatic: { availability: { longest_without_confirm: "> 5s", longest_without_delivery: "> 5s" } }
    manual: { availability: { longest_without_confirm: "< 3s", longest_without_delivery: "< 3s" } }
