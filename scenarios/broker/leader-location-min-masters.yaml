# yaml-language-server: $schema=../scenario.schema.json
name: leader-location-min-masters
description: >-
  Five queues are declared with the `min-masters` locator. Each goes to the node with the fewest leaders, with ties
  broken by name (MIR-7), so the leaders are placed round-robin: rabbit1, rabbit2, rabbit3, rabbit1, rabbit2.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
config: { queue_master_locator: min-masters }
queues:
  - { name: q1, durable: true, declare_on: rabbit1 }
  - { name: q2, durable: true, declare_on: rabbit1 }
  - { name: q3, durable: true, declare_on: rabbit1 }
  - { name: q4, durable: true, declare_on: rabbit1 }
  - { name: q5, durable: true, declare_on: rabbit1 }

settle: 5s

expect:
  at:
    - time: end
      queues: { q1: { master: rabbit1 }, q2: { master: rabbit2 }, q3: { master: rabbit3 }, q4: { master: rabbit1 }, q5: { master: rabbit2 } }
