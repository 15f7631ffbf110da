# yaml-language-server: $schema=../scenario.schema.json
name: partial-ignore
description: >-
  Only the link between rabbit1 and rabbit2 fails, and RabbitMQ turns this partial partition into a full one: the first
  node to notice deliberately disconnects from rabbit3 (PAR-13, PAR-14). The sides are [rabbit1] and [rabbit2, rabbit3],
  or the other way round, depending on the timing of the net ticks (PAR-15).
seeds: 20
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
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
  - { name: reader-right, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 1ms, start: 20s, stop: 30s } }
  # Each side gets 40 messages that are still queued when the network heals.
  - { name: waiting-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 40, start: 32s, confirms: true } }
  - { name: waiting-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 40, start: 32s, confirms: true } }

chaos:
  - { at: 8s, cut: [rabbit1, rabbit2], for: 30s }
settle: 15s

expect:
  messages:
    published: 680
    confirmed: 680
    confirmed_lost: 0 # nothing was restarted, so every replica is still readable
    unconfirmed_lost: 0
  at:
    - { time: 25s, nodes: { rabbit1: running, rabbit2: running, rabbit3: running } }
    - { time: end, nodes: { rabbit1: running, rabbit2: running, rabbit3: running } }
  timeline:
    - { event: nodedown, node: rabbit1, peer: rabbit2, count: 1, after: 12.8s, before: 14.4s }
    - { event: nodedown, node: rabbit2, peer: rabbit1, count: 1, after: 12.8s, before: 14.4s }
    - { event: partial_partition_detected, node: [rabbit1, rabbit2] }
    - { event: intentional_disconnect }
    - { event: node_paused, never: true }
  any_of:
    # The first node to notice disconnects from rabbit3, and the other node stays with rabbit3.
    - at:
        - time: end
          partitions: { rabbit1: [rabbit2, rabbit3], rabbit2: [rabbit1], rabbit3: [rabbit1] }
          running: { rabbit1: [rabbit1], rabbit2: [rabbit2, rabbit3], rabbit3: [rabbit2, rabbit3] }
    - at:
        - time: end
          partitions: { rabbit2: [rabbit1, rabbit3], rabbit1: [rabbit2], rabbit3: [rabbit2] }
          running: { rabbit1: [rabbit1, rabbit3], rabbit2: [rabbit2], rabbit3: [rabbit1, rabbit3] }
    # Or both disconnect before either hears about the other, leaving three sides.
    - at:
        - time: end
          partitions: { rabbit1: [rabbit2, rabbit3], rabbit2: [rabbit1, rabbit3], rabbit3: [rabbit1, rabbit2] }
          running: { rabbit1: [rabbit1], rabbit2: [rabbit2], rabbit3: [rabbit3] }
  stuck: any
  ends: partitioned
