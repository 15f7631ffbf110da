# yaml-language-server: $schema=../scenario.schema.json
name: outage-spends-delivery-limit
description: >-
  A consumer's database is down for 3 s, and the consumer requeues each failed message at once. Every good message of
  those seconds uses up its 20 deliveries in a fraction of a second, and is dead-lettered instead of processed. Wait
  between attempts, so that they outlast the failure.

rabbitmq: "4.1"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: signups, type: quorum, arguments: { x-delivery-limit: 20, x-dead-letter-exchange: "", x-dead-letter-routing-key: signups.dead } }
  - { name: signups.dead, type: quorum }

workloads:
  - { name: site, publish: { client: go, routing_key: signups, rate: 5/s, stop: 30s, confirms: true } }
  - { name: registrar, consume: { client: go, queue: signups, prefetch: 8, processing_time: 2ms, requeue: true, refuse_with: nack } }

chaos:
  - { at: 10s, dependency_down: registrar, for: 3s }

expect:
  lost: 0
  parked: 15
