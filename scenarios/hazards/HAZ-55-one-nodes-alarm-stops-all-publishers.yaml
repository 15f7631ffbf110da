# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-55-one-nodes-alarm-stops-all-publishers
description: >-
  HAZ-55. A memory alarm on rabbit2 blocks every publishing connection in the cluster (BRK-44). A service that publishes
  and consumes on one connection can no longer acknowledge either (BRK-45), so it stalls although it is connected to
  rabbit1, which has no alarm. A service that only consumes on its connection keeps working.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }
  - { name: results, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 200/s, messages: 200, start: 1s, stop: 3s, confirms: true } }
  - { name: worker, service: { queue: orders, via: rabbit1, prefetch: 1, processing_time: 50ms, publish: { routing_key: results } } }

chaos:
  - { at: 4s, fill_memory: rabbit2, for: 15s }
settle: 15s
matrix:
  workloads.worker:
    - &shared { name: worker, service: { queue: orders, via: rabbit1, prefetch: 1, processing_time: 50ms, publish: { routing_key: results } } }
    - { name: worker, consume: { queue: orders, via: rabbit1, prefetch: 1, processing_time: 50ms } }

expect:
  hazard:
    id: HAZ-55
    rule: BRK-45
    cells: { workloads.worker: *shared }
    shows:
      workloads: { worker: { longest_without_delivery: { min: 10 } } }
  other_damage: any
