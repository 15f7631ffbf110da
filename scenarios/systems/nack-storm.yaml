# yaml-language-server: $schema=../scenario.schema.json
name: nack-storm
description: >-
  A dashboard has bound the only classic queue to a parcel service's events. While that queue's node is down, the
  broker nacks every event, although the quorum queue beside it has stored it. The sorter requeues its input and
  publishes again, so the healthy services behind it get each parcel many times.

# scanners ── sorter ─┬─ dispatch ─┬─ sms
#                     │            └─ billing
#                     └─ dashboard

rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
exchanges: [{ name: parcels, type: topic }]
queues:
  - { name: sorter, type: quorum, declare_on: mq2 }
  - { name: dispatch, type: quorum, declare_on: mq3 }
  - { name: sms, type: quorum, declare_on: mq2 }
  - { name: billing, type: quorum, declare_on: mq3 }
  - { name: dashboard, type: classic, declare_on: mq1 } # not replicated, because nobody depends on the dashboard
bindings:
  - { source: parcels, destination: sorter, routing_key: parcel.scanned }
  - { source: parcels, destination: dispatch, routing_key: parcel.sorted }
  - { source: parcels, destination: dashboard, routing_key: parcel.sorted }
  - { source: parcels, destination: sms, routing_key: parcel.dispatched }
  - { source: parcels, destination: billing, routing_key: parcel.dispatched }

workloads:
  - name: scanners
    publish: { client: go, via: [mq2, mq3, mq1], exchange: parcels, routing_key: parcel.scanned, rate: 1/s, stop: 45s, confirms: true, buffer: outbox }
  - name: sorter
    service:
      client: spring
      via: [mq2, mq3, mq1]
      queue: sorter
      prefetch: 10
      processing_time: 10ms
      # After a nack, the input is requeued until it reaches the quorum queue's default delivery limit.
      publish: { exchange: parcels, routing_key: parcel.sorted, confirms: true }
  - name: dispatch
    service:
      client: go
      via: [mq3, mq2, mq1]
      queue: dispatch
      prefetch: 20
      processing_time: 10ms
      publish: { exchange: parcels, routing_key: parcel.dispatched, confirms: true }
  - name: sms
    consume: { client: pika, via: [mq2, mq3, mq1], queue: sms, prefetch: 10, processing_time: 20ms }
  - name: billing
    consume: { client: spring, via: [mq3, mq2, mq1], queue: billing, processing_time: 15ms }
  - name: dashboard
    consume: { client: amqplib, via: [mq1, mq2, mq3], queue: dashboard, prefetch: 50 }

chaos:
  - { at: 10500ms, kill: mq1, for: 15s }

expect:
  duplicates: { min: 15 }
  workloads:
    sms: { delivered: { min: 300 } } # for 45 parcels
  lost: any
