# yaml-language-server: $schema=../scenario.schema.json
name: batch-never-fills
description: >-
  An importer waits for 150 messages or 5 s before it handles them together, but its prefetch is 10. The batch can never
  fill, so every round waits for the timer and handles 10 messages while the queue grows. A prefetch of at least the
  batch size fixes it.

rabbitmq: "4.0"
nodes: [rabbit1]
queues: [{ name: scans }]

workloads:
  - { name: gates, publish: { routing_key: scans, rate: 50/s, stop: 60s, confirms: true } }
  - { name: importer, consume: { queue: scans, prefetch: 10, batch: { size: 150, timeout: 5s } } }
settle: 20s

expect:
  processed: { min: 150, max: 160 }
  total: { min: 2990 } # the rest is still queued
