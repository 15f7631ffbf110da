# yaml-language-server: $schema=../scenario.schema.json
name: rolling-restart-rides
description: >-
  A ride service restarts its brokers one by one. Two applications read a stream of trips: one resumes at its stored
  offset, and the other subscribes from the first message again, so its riders get their receipts once more. Calls for
  a fare go through a classic queue, and fail while its node is down.

# driver-api ── (stream) ─┬─ receipts ── mail
#                         └─ heat-map
# rider-api ⇄ fares (RPC)

rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues:
  - { name: trips, type: stream, declare_on: mq1 }
  - { name: mail, type: quorum, declare_on: mq3 }
  - { name: fares, type: classic, declare_on: mq2 }

workloads:
  - name: driver-api
    publish: { client: go, via: [mq1, mq2, mq3], routing_key: trips, rate: 2/s, stop: 70s, confirms: true, buffer: outbox }
  - name: heat-map
    consume:
      client: pika
      via: [mq2, mq3, mq1]
      queue: trips
      arguments: { x-stream-offset: first }
      track_offset: true
      prefetch: 50
      processing_time: 5ms
  - name: receipts
    service:
      client: spring
      via: [mq3, mq1, mq2]
      queue: trips
      arguments: { x-stream-offset: first } # without track_offset, this also applies after a reconnection
      prefetch: 20
      processing_time: 30ms
      publish: { routing_key: mail, confirms: true }
  # Idempotent, but each repeated receipt has a new ID unless "receipts" has keep_id.
  - name: mail
    consume: { client: amqplib, via: [mq1, mq2, mq3], queue: mail, prefetch: 10, processing_time: 20ms, dedupe: shared }

  - name: rider-api
    rpc: { client: amqplib, via: [mq3, mq1, mq2], queue: fares, rate: 1/s, stop: 70s, timeout: 2s }
  - name: fares
    count: 2
    rpc: { role: server, client: go, via: [mq2, mq3, mq1], queue: fares, prefetch: 5, processing_time: 40ms }

chaos:
  - { at: 10s, rolling_restart: [mq1, mq2, mq3], pause: 5s }

expect:
  duplicates: { min: 50 }
  workloads:
    rider-api: { calls_timed_out: { min: 3 } }
