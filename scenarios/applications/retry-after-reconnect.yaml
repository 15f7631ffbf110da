# yaml-language-server: $schema=../scenario.schema.json
name: retry-after-reconnect
description: >-
  A worker's library replaces its connection while a job is failing. The worker sends the job to a retry queue, and
  acknowledges the old delivery on the new channel. The broker has already requeued the job, so two copies reach the
  retry queue and the job is processed twice. Only ever acknowledge a delivery on its own channel.

rabbitmq: "3.11"
nodes: [rabbit1]
queues:
  - { name: exports }
  - { name: exports.retry, arguments: { x-message-ttl: 15000, x-dead-letter-exchange: "", x-dead-letter-routing-key: exports } }

workloads:
  - { name: portal, publish: { routing_key: exports, rate: 0.1/s, stop: 60s, confirms: true } }
  - name: exporter
    consume: { queue: exports, prefetch: 1, processing_time: 4s, reconnect: 100ms, acks_on_new_channel: true, retry: { queue: exports.retry } }

chaos:
  - { at: 19s, dependency_down: exporter, for: 8s }
  - { at: 22s, kill_client: exporter }

expect:
  lost: 0
  duplicates: { min: 1 }
