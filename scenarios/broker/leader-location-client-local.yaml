# yaml-language-server: $schema=../scenario.schema.json
name: leader-location-client-local
description: >-
  Five queues are declared through rabbit1 with the default `queue_master_locator: client-local`. All five leaders end
  up on rabbit1, and so does all the load (MIR-7).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
config: { queue_master_locator: client-local }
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
      queues: { q1: { master: rabbit1 }, q2: { master: rabbit1 }, q3: { master: rabbit1 }, q4: { master: rabbit1 }, q5: { master: rabbit1 } }
