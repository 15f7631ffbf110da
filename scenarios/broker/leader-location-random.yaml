# yaml-language-server: $schema=../scenario.schema.json
name: leader-location-random
description: >-
  Five queues are declared with the `random` locator, which places each independently on any running node (MIR-7).
  Across 20 seeds, every node hosts the first queue at some point. In a single run, all five can land on the same node.
rabbitmq: "3.10"
seeds: 20
nodes: [rabbit1, rabbit2, rabbit3]
config: { queue_master_locator: random }
queues:
  - { name: q1, durable: true, declare_on: rabbit1 }
  - { name: q2, durable: true, declare_on: rabbit1 }
  - { name: q3, durable: true, declare_on: rabbit1 }
  - { name: q4, durable: true, declare_on: rabbit1 }
  - { name: q5, durable: true, declare_on: rabbit1 }

settle: 5s

expect:
  any_of:
    - at: [{ time: end, queues: { q1: { master: rabbit1 } } }]
    - at: [{ time: end, queues: { q1: { master: rabbit2 } } }]
    - at: [{ time: end, queues: { q1: { master: rabbit3 } } }]
  all_reached: true
