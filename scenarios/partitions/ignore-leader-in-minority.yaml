# yaml-language-server: $schema=../scenario.schema.json
name: ignore-leader-in-minority
description: >-
  Under `ignore` no node acts on a partition. The side without the leader promotes a mirror. From then on two queues of
  one name serve and confirm, and they never merge (PAR-5, MIR-48). Both sides deliver the 300 messages from before the
  cut (HAZ-12). The leader is alone on rabbit1, so rabbit2 or rabbit3 is promoted. After the heal, look at which leader
  each node sees.

nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s # a silent peer is declared down 5 to 6.25 s after its last byte (NET-3)
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

# "left" clients are connected to rabbit1, "right" ones to the other side.
workloads:
  # 300 messages that every replica holds before anything breaks.
  - { name: backlog, publish: { routing_key: ha.q, via: rabbit2, rate: 200/s, messages: 300, start: 1s, confirms: true } }
  # Each side gets 50 messages between the cut and its detection.
  - { name: window-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 50, start: 9s, confirms: true } }
  - { name: window-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 50, start: 9s, confirms: true } }
  # Each side gets 100 messages after the detection.
  - { name: apart-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 100, start: 16s, confirms: true } }
  - { name: apart-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 100, start: 16s, confirms: true } }
  # These consumers read the messages of their side and leave.
  - { name: reader-left, consume: { queue: ha.q, via: rabbit1, prefetch: 10, processing_time: 1ms, start: 20s, stop: 30s } }
  - { name: reader-right, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 1ms, start: 20s, stop: 30s } }
  # Each side gets 40 messages that nobody reads before the network heals.
  - { name: waiting-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 40, start: 32s, confirms: true } }
  - { name: waiting-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 40, start: 32s, confirms: true } }

chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 30s }
settle: 15s

expect:
  messages:
    published: 680
    confirmed: 680 # each side confirms alone, once it has taken the other for dead
    confirmed_lost: 0
    unconfirmed_lost: 0
    delivered: 900 # 300 from before the cut, 50 from the window and 100 from after it, on each side
    delivered_unique: 600
    duplicated: 300
    redelivered: 350 # all messages of the promoted mirror are flagged, delivered before or not (MIR-34)
    drained: 80
    drained_deliveries: 80
  workloads:
    reader-left: { delivered: 450 }
    reader-right: { delivered: 450 }
  at:
    # While the network is cut, a partition cannot be told from a crash (PAR-1).
    - { time: 25s, nodes: { rabbit1: running, rabbit2: running, rabbit3: running }, partitions: {} }
    - { time: 25s, seen_by: rabbit1, queues: { ha.q: { master: rabbit1, mirrors: [] } } }
    - { time: 25s, seen_by: rabbit3, queues: { ha.q: { master: [rabbit2, rabbit3] } } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      partitions: { rabbit1: [rabbit2, rabbit3], rabbit2: [rabbit1], rabbit3: [rabbit1] }
      running: { rabbit1: [rabbit1], rabbit2: [rabbit2, rabbit3], rabbit3: [rabbit2, rabbit3] }
    # Nothing merges: two leaders to the end (PAR-33).
    - { time: end, seen_by: rabbit1, queues: { ha.q: { master: rabbit1, mirrors: [] } } }
    - { time: end, seen_by: rabbit2, queues: { ha.q: { master: [rabbit2, rabbit3] } } }
  timeline:
    # Each node counts its own ticks, and notices the cut within one tick after net_ticktime.
    - { event: nodedown, node: rabbit1, count: 2, after: 12.8s, before: 14.4s }
    - { event: nodedown, peer: rabbit1, count: 2, after: 12.8s, before: 14.4s }
    - { event: queue_promoted, count: 1 }
    - { event: queue_promoted, queue: ha.q, node: [rabbit2, rabbit3], synchronised: true, after: 12.8s, before: 14.9s }
    - { event: partition_detected, before: 38s, never: true }
    - { event: partition_detected, count: 4, after: 38s }
    - { event: node_paused, never: true }
    - { event: node_stopped, never: true }
    - { event: message_duplicated, hazard: HAZ-12, count: 300 }
