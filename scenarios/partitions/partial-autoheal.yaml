# yaml-language-server: $schema=../scenario.schema.json
name: partial-autoheal
description: >-
  In this partial partition, only the link between rabbit1 and rabbit2 fails. The first node to notice disconnects from
  rabbit3 and reconnects a second later, so the partition is reported. But `autoheal` waits for full connectivity
  (PAR-15, PAR-16, HAZ-60), and only acts 24 s later, when the link is restored. Whatever the losing side has confirmed
  by then is lost.
seeds: 10
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s # an unreachable peer is declared down 5 to 6.25 s after its last byte (NET-3)
cluster_partition_handling: autoheal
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
settle: 40s

expect:
  messages:
    published: 680
    confirmed: { min: 580 }
  at:
    - { time: 37s, nodes: { rabbit1: running, rabbit2: running, rabbit3: running } }
  timeline:
    - { event: nodedown, node: rabbit1, peer: rabbit2, count: 1, after: 12.8s, before: 14.4s }
    - { event: nodedown, node: rabbit2, peer: rabbit1, count: 1, after: 12.8s, before: 14.4s }
    - { event: intentional_disconnect, after: 12.8s, before: 14.6s }
    # The link to rabbit3 is back after a second, so the partition is reported. But rabbit1 and rabbit2 still cannot see
    # each other.
    - { event: partition_detected, after: 13.8s, before: 38s }
    - { event: autoheal_winner, before: 38s, never: true }
    - { event: autoheal_winner, after: 38s }
    - { event: node_paused, never: true }
  lost: any
  stuck: any
