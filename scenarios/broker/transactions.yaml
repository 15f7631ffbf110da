# yaml-language-server: $schema=../scenario.schema.json
name: transactions
description: >-
  Several clients use AMQP transactions (BRK-43). One publisher commits every 10 messages, waits until all
  queues have them, and rolls back a fifth of its transactions. Another is killed in mid-transaction, and none
  of those messages arrive (HAZ-23). Commits are not atomic: if one of two target queues is full, the other
  keeps all the messages, and the publisher only gets "partial tx completion". A service publishes and
  acknowledges in one transaction, in the order select, publish, ack, commit. A commit without a select is an
  error.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
policies:
  - { name: mirrored, pattern: "^orders$", definition: { ha-mode: all } }
exchanges:
  - { name: both, type: fanout, durable: true }
queues:
  - { name: orders, durable: true }
  - { name: cut-short, durable: true }
  - { name: full, durable: true, arguments: { x-max-length: 15, x-overflow: reject-publish } }
  - { name: roomy, durable: true }
  - { name: in, durable: true }
  - { name: out, durable: true }
bindings:
  - { source: both, destination: full }
  - { source: both, destination: roomy }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 50/s, messages: 200, start: 1s, transaction: { messages: 10, rollback: 20% } } }
  - { name: killed, publish: { routing_key: cut-short, rate: 10/s, messages: 30, start: 1s, transaction: 10, reconnect: never } }
  - { name: unlucky, publish: { exchange: both, rate: 50/s, messages: 20, start: 1s, transaction: 10, reconnect: never } }
  - { name: feeder, publish: { routing_key: in, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: worker, service: { queue: in, prefetch: 5, processing_time: 20ms, via: rabbit3, publish: { routing_key: out, transaction: true } } }

chaos:
  # By then, the second transaction has 5 of its 10 messages.
  - { at: 2450ms, kill_client: killed }
  - { at: 3s, amqp: { basic.publish: { routing_key: roomy, transaction: commit } } }
  - { at: 3s, amqp: { basic.publish: { routing_key: roomy, transaction: rollback } } }
  - { at: 4s, amqp: { tx.commit: {} } }
settle: 5s

expect:
  workloads:
    shop: { published: 200, rolled_back: { min: 1 }, confirmed_lost: 0, unconfirmed_lost: 0 }
    killed: { confirmed: 10, drained: 10, unconfirmed_lost: { min: 1 } }
    unlucky: { confirmed: 10, drained: 20, unconfirmed_lost: 0 }
    worker: { confirmed: 40, acked: 40, confirmed_lost: 0, duplicated: 0 }
  queues:
    full: { drained_deliveries: 15 }
    roomy: { drained_deliveries: 21 }
    out: { drained: 40 }
  timeline:
    - { event: channel_closed, workload: unlucky, code: 406, text: "PRECONDITION_FAILED - partial tx completion", count: 1 }
    - { event: amqp_reply, method: basic.publish, code: 200, text: ok, count: 1 }
    - { event: amqp_reply, method: basic.publish, code: 200, text: rolled back, count: 1 }
    - { event: amqp_reply, method: tx.commit, code: 406, text: "PRECONDITION_FAILED - channel is not transactional", count: 1 }
    - { event: message_lost, hazard: HAZ-23, rule: BRK-43, count: { min: 1 } }
  other_damage: any
