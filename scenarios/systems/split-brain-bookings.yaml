# yaml-language-server: $schema=../scenario.schema.json
name: split-brain-bookings
description: >-
  A partition isolates the node that a booking site publishes to, and every mirrored queue gets a leader on each side.
  The loyalty service is on the same node and keeps up. Ticketing is on the other side, and autoheal discards the
  bookings that were waiting for it. Customers get their points, but no ticket and no email.

# website ─┬─ ticketing ─┬─ documents ── email
#          │             └─ accounting
#          └─ loyalty

rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
cluster_partition_handling: autoheal
net_ticktime: 12s # the default of 60 s only needs a longer partition
policies:
  - { name: ha, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }
exchanges: [{ name: travel, type: topic }]
queues:
  - { name: ticketing, declare_on: mq2 }
  - { name: loyalty, declare_on: mq1 }
  - { name: documents, declare_on: mq3 }
  - { name: accounting, declare_on: mq2 }
  - { name: email, declare_on: mq3 }
bindings:
  - { source: travel, destination: ticketing, routing_key: booking.made }
  - { source: travel, destination: loyalty, routing_key: booking.made }
  - { source: travel, destination: documents, routing_key: ticket.issued }
  - { source: travel, destination: accounting, routing_key: ticket.issued }
  - { source: travel, destination: email, routing_key: document.ready }

workloads:
  # On the node that is cut off
  - name: website
    publish: { client: amqplib, via: [mq1, mq2, mq3], exchange: travel, routing_key: booking.made, rate: 2/s, stop: 60s, confirms: true }
  - name: loyalty
    consume: { client: go, via: [mq1, mq2, mq3], queue: loyalty, prefetch: 10, processing_time: 10ms }

  # On the side with more clients, which autoheal keeps
  - name: ticketing
    count: 2
    service:
      client: spring
      via: [mq2, mq3, mq1]
      queue: ticketing
      prefetch: 10
      processing_time: 150ms
      publish: { exchange: travel, routing_key: ticket.issued, confirms: true }
  - name: documents
    service:
      client: pika
      via: [mq3, mq2, mq1]
      queue: documents
      prefetch: 5
      processing_time: 100ms
      publish: { exchange: travel, routing_key: document.ready, confirms: true }
  - name: email
    consume: { client: amqplib, via: [mq3, mq2, mq1], queue: email, prefetch: 10, processing_time: 40ms }
  - name: accounting
    consume: { client: spring, via: [mq2, mq3, mq1], queue: accounting, processing_time: 20ms }

chaos:
  - { at: 10s, partition: [mq1], for: 35s }

expect:
  any_of:
    - { lost: { min: 50 } }
    - { stuck: { min: 50 } } # The bookings stay on a side that ticketing cannot reach.
  # Autoheal does not always complete.
  ends: [healthy, partitioned, queue_down]
  not_recovered: any
  unconfirmed: any
