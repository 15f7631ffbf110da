# yaml-language-server: $schema=../scenario.schema.json
name: ignore-leader-in-majority
description: >-
  With `ignore`, nodes take no action on a network partition. The side without the leader promotes a mirror, and the
  result is a split-brain: two queues with the same name serve clients and never merge (PAR-5, MIR-48). Both deliver the
  300 messages from before the partition (HAZ-12). Here the leader is in the majority, and the lone mirror on rabbit1
  still promotes itself.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s # an unreachable peer is declared down 5 to 6.25 s after its last byte (NET-3)
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit2 }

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
  - { name: reader-right, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 1ms, start: 20s, stop: 30s } }
  # Each side gets 40 messages that are still queued when the network heals.
  - { name: waiting-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 40, start: 32s, confirms: true } }
  - { name: waiting-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 40, start: 32s, confirms: true } }

chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 30s }
settle: 15s

expect:
  messages:
    published: 680
    confirmed: 680 # each side confirms on its own once it has declared the other down
    confirmed_lost: 0
    unconfirmed_lost: 0
    delivered: 900 # on each side: 300 from before the partition, 50 from before its detection and 100 from after
    delivered_unique: 600
    duplicated: 300
    redelivered: 350 # the promoted mirror flags every message, previously delivered or not (MIR-34)
    drained: 80
    drained_deliveries: 80
  workloads:
    reader-left: { delivered: 450 }
    reader-right: { delivered: 450 }
  at:
    # While it lasts, a partition is indistinguishable from a crash (PAR-1).
    - { time: 25s, nodes: { rabbit1: running, rabbit2: running, rabbit3: running }, partitions: {} }
    - { time: 25s, seen_by: rabbit1, queues: { ha.q: { master: rabbit1, mirrors: [] } } }
    - { time: 25s, seen_by: rabbit3, queues: { ha.q: { master: rabbit2 } } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      partitions: { rabbit1: [rabbit2, rabbit3], rabbit2: [rabbit1], rabbit3: [rabbit1] }
      running: { rabbit1: [rabbit1], rabbit2: [rabbit2, rabbit3], rabbit3: [rabbit2, rabbit3] }
    # The sides never merge: there are two leaders until the end (PAR-33).
    - { time: end, seen_by: rabbit1, queues: { ha.q: { master: rabbit1, mirrors: [] } } }
    - { time: end, seen_by: rabbit2, queues: { ha.q: { master: rabbit2 } } }
  timeline:
    # Each node has its own tick timer, and detects the partition within one tick after net_ticktime.
    - { event: nodedown, node: rabbit1, count: 2, after: 12.8s, before: 14.4s }
    - { event: nodedown, peer: rabbit1, count: 2, after: 12.8s, before: 14.4s }
    - { event: queue_promoted, count: 1 }
    - { event: queue_promoted, queue: ha.q, node: rabbit1, synchronised: true, after: 12.8s, before: 14.9s }
    - { event: partition_detected, before: 38s, never: true }
    - { event: partition_detected, count: 4, after: 38s }
    - { event: node_paused, never: true }
    - { event: node_stopped, never: true }
    - { event: message_duplicated, hazard: HAZ-12, count: 300 }
  ends: partitioned
