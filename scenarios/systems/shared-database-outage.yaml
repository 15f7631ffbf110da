# yaml-language-server: $schema=../scenario.schema.json
name: shared-database-outage
description: >-
  Three services of an insurer share a database, which is down for 20 s. The broker stays healthy, so each team's retry
  policy decides: one service drops claims, one parks them in an error queue, and one is only late. The services after
  the first never see an error, but miss the claims that it dropped.

# app ─────────┐  ┌─ assessment ── payout ── letters
#              ├──┼─ fraud-check
# call-centre ─┘  └─ archive

rabbitmq: "4.1"
nodes: [mq1, mq2, mq3]
exchanges: [{ name: claims, type: topic }]
queues:
  - { name: assessment, type: quorum }
  - { name: fraud-check, type: quorum }
  - { name: fraud-check.errors, type: quorum }
  - { name: archive, type: quorum }
  - { name: payout, type: quorum }
  - { name: letters, type: quorum }
bindings:
  - { source: claims, destination: assessment, routing_key: claim.filed.* }
  - { source: claims, destination: fraud-check, routing_key: claim.filed.* }
  - { source: claims, destination: archive, routing_key: claim.filed.* }
  - { source: claims, destination: payout, routing_key: claim.approved }
  - { source: claims, destination: letters, routing_key: claim.paid }

workloads:
  - name: app
    publish: { client: amqplib, via: [mq1, mq2, mq3], exchange: claims, routing_key: claim.filed.online, rate: 1/s, stop: 50s, confirms: true }
  - name: call-centre
    publish: { client: dotnet, via: [mq2, mq3, mq1], exchange: claims, routing_key: claim.filed.phone, rate: 0.5/s, stop: 50s, confirms: true }

  # Gives up within half a second, and its queue has no dead-letter exchange.
  - name: assessment
    service:
      client: java
      via: [mq1, mq2, mq3]
      queue: assessment
      prefetch: 10
      processing_time: 50ms
      retry: { attempts: 3, delay: 100ms }
      publish: { exchange: claims, routing_key: claim.approved, confirms: true }
  # Gives up as quickly, but keeps the claim.
  - name: fraud-check
    consume:
      client: pika
      via: [mq2, mq3, mq1]
      queue: fraud-check
      prefetch: 10
      processing_time: 80ms
      retry: { attempts: 2, delay: 200ms }
      error_queue: fraud-check.errors
      confirm_copies: true
  # Retries for longer than the failure lasts.
  - name: archive
    consume:
      client: go
      via: [mq3, mq1, mq2]
      queue: archive
      prefetch: 10
      processing_time: 20ms
      retry: { mode: delay_queue, attempts: 6, delay: 10s }
      confirm_copies: true

  # These two do not use the database.
  - name: payout
    service:
      client: spring
      via: [mq2, mq3, mq1]
      queue: payout
      processing_time: 100ms
      publish: { exchange: claims, routing_key: claim.paid, confirms: true }
  - name: letters
    consume: { client: bunny, via: [mq3, mq1, mq2], queue: letters, prefetch: 5, processing_time: 60ms }

chaos:
  - { at: 10500ms, dependency_down: [assessment, fraud-check, archive], for: 20s }

expect:
  dropped: { min: 28, max: 30 }
  parked: { min: 28, max: 30 } # 20 s of claims each
