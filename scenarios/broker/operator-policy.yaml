# yaml-language-server: $schema=../scenario.schema.json
name: operator-policy
description: >-
  A policy limits queues to 20 messages, and an operator policy caps every queue at 5. The lower limit applies
  (CLU-26), so 5 of 30 messages are kept. After the operator policy is cleared, the next 30 messages fill the queue up
  to 20.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: orders, durable: true }
policies:
  - { name: roomy, pattern: "^orders$", definition: { max-length: 20 } }
operator_policies:
  - { name: cap, pattern: ".*", apply-to: queues, definition: { max-length: 5 } }
workloads:
  - { name: early, publish: { routing_key: orders, rate: 20/s, messages: 30, stop: 3s, confirms: true } }
  - { name: late, publish: { routing_key: orders, rate: 20/s, messages: 30, start: 7s, stop: 10s, confirms: true } }
chaos:
  - { at: 5s, rabbitmqctl: clear_operator_policy cap, on: rabbit1 }
settle: 5s
expect:
  at:
    - { time: 4s, queues: { orders: { messages_ready: 5 } } }
    - { time: 12s, queues: { orders: { messages_ready: 20 } } }
  other_damage: any
