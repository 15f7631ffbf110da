# yaml-language-server: $schema=../scenario.schema.json
name: poison-takes-others-along
description: >-
  A worker crashes repeatedly while it holds 10 tasks. Each crash requeues all 10 and increments their delivery counts.
  When the quorum queue's delivery limit is reached, tasks that were never even attempted are dropped along with the
  poison message. With a prefetch of 1, only that message is dropped.

rabbitmq: "4.1"
nodes: [rabbit1]
queues:
  - { name: tasks, type: quorum, arguments: { x-delivery-limit: 3 } }

workloads:
  - { name: web, publish: { routing_key: tasks, messages: 20, rate: 100/s, confirms: true } }
  - { name: worker, consume: { queue: tasks, prefetch: 10, processing_time: 3s } }

chaos:
  - { at: 2s, kill_client: worker }
  - { at: 4s, kill_client: worker }
  - { at: 6s, kill_client: worker }
  - { at: 8s, kill_client: worker }
matrix:
  workloads.worker.consume.prefetch: [10, 1]

expect:
  any_of:
    - messages: { dropped_by_delivery_limit: 10 }
    - messages: { dropped_by_delivery_limit: 1 }
# Reported by a user: https://github.com/rabbitmq/rabbitmq-website/pull/2207
