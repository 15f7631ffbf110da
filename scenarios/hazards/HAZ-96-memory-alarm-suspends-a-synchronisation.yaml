# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-96-memory-alarm-suspends-a-synchronisation
description: >-
  HAZ-96. rabbit2 is restarted while rabbit1 has a memory alarm. Its mirror begins to synchronise, which blocks the
  queue and then waits for the alarm (MIR-56). The consumer gets nothing until an operator raises the watermark.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues: [{ name: orders, declare_on: rabbit1 }]

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 20/s, messages: 100, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, prefetch: 1, processing_time: 500ms } }

chaos:
  - { at: 8s, rabbitmqctl: set_vm_memory_high_watermark 0.00001, on: rabbit1 }
  - { at: 12s, restart: rabbit2 }
  - { at: 90s, rabbitmqctl: set_vm_memory_high_watermark 0.4, on: rabbit1 }
matrix:
  policies.ha.definition.ha-sync-mode: [automatic, manual]

expect:
  hazard:
    id: HAZ-96
    rule: MIR-56
    cells: { policies.ha.definition.ha-sync-mode: automatic }
    shows:
      availability: { longest_without_delivery: { min: 50 } }
  other_damage: any
