# yaml-language-server: $schema=../scenario.schema.json
name: two-nodes-ignore
description: >-
  With `ignore`, a partition between two nodes causes a split-brain: each declares the other down, leads the queue and
  confirms messages (MIR-48). Nothing is lost until a node is restarted, but the 300 messages from before the partition
  are processed twice (HAZ-12), and the split-brain lasts until an operator picks a side (PAR-5).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 5s # an unreachable peer is declared down 5 to 6.25 s after its last byte (NET-3)
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

# "left" clients are connected to rabbit1, "right" ones to the other side.
workloads:
  # 300 messages that reach every replica before the fault.
  - { name: backlog, publish: { routing_key: ha.q, via: rabbit2, rate: 200/s, messages: 300, start: 1s, confirms: true } }
  # Each side gets 50 messages before the partition is detected.
  - { name: window-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 50, start: 9s, confirms: true } }
  - { name: window-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 50, start: 9s, confirms: true } }
  # Each side gets 100 messages after it is detected.
  - { name: apart-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 100, start: 16s, confirms: true } }
  - { name: apart-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 100, start: 16s, confirms: true } }
  # These consumers drain their own side and disconnect.
  - { name: reader-left, consume: { queue: ha.q, via: rabbit1, prefetch: 10, processing_time: 1ms, start: 20s, stop: 30s } }
  - { name: reader-right, consume: { queue: ha.q, via: rabbit2, prefetch: 10, processing_time: 1ms, start: 20s, stop: 30s } }
  # Each side gets 40 messages that are still queued when the network heals.
  - { name: waiting-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 40, start: 32s, confirms: true } }
  - { name: waiting-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 40, start: 32s, confirms: true } }

chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2]], for: 30s }
settle: 15s

expect:
  messages:
    published: 680
    confirmed: 680
    confirmed_lost: 0
    unconfirmed_lost: 0
    delivered: 900
    duplicated: 300
    redelivered: 350
    drained: 80
  at:
    - time: end
      nodes: { rabbit1: running, rabbit2: running }
      partitions: { rabbit1: [rabbit2], rabbit2: [rabbit1] }
      running: { rabbit1: [rabbit1], rabbit2: [rabbit2] }
    - { time: end, seen_by: rabbit1, queues: { ha.q: { master: rabbit1, mirrors: [] } } }
    - { time: end, seen_by: rabbit2, queues: { ha.q: { master: rabbit2, mirrors: [] } } }
  timeline:
    # Each node has its own tick timer, and detects the partition within one tick after net_ticktime.
    - { event: nodedown, node: rabbit1, count: 1, after: 12.8s, before: 14.4s }
    - { event: nodedown, peer: rabbit1, count: 1, after: 12.8s, before: 14.4s }
    - { event: queue_promoted, node: rabbit2, synchronised: true, count: 1, before: 14.9s }
    - { event: partition_detected, before: 38s, never: true }
    - { event: partition_detected, count: 2, after: 38s }
  ends: partitioned
