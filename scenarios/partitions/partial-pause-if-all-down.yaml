# yaml-language-server: $schema=../scenario.schema.json
name: partial-pause-if-all-down
description: >-
  Only the link between rabbit1 and rabbit2 fails, and rabbit1 is the node listed for `pause_if_all_down`, so rabbit2
  pauses. If rabbit1 notices first, it deliberately disconnects from rabbit3, which then pauses too although its links
  were healthy (PAR-14). The strategy is meant to keep one side running, but keeps only one node.
seeds: 20
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s # an unreachable peer is declared down 5 to 6.25 s after its last byte (NET-3)
cluster_partition_handling: { pause_if_all_down: { nodes: [rabbit1], recover: ignore } }
timings: { app_stop: { median: 75ms, p99: 330ms } } # quiet hosts: a node has paused before the next phase begins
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
settle: 25s

expect:
  messages:
    published: 680
    confirmed_lost: "<= unreachable" # nothing that was confirmed is destroyed
  at:
    - { time: 25s, nodes: { rabbit1: running, rabbit2: paused } } # rabbit2 cannot reach the listed node
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      partitions: {}
      running: { rabbit1: [rabbit1, rabbit2, rabbit3] }
  timeline:
    - { event: nodedown, node: rabbit1, peer: rabbit2, count: 1, after: 12.8s, before: 14.4s }
    - { event: nodedown, node: rabbit2, peer: rabbit1, count: 1, after: 12.8s, before: 14.4s }
    - { event: node_paused, node: rabbit1, never: true }
    - { event: node_paused, node: rabbit2, after: 12.8s, before: 14.4s }
  any_of:
    # rabbit2 notices first and has paused before rabbit1 asks about it, so rabbit3 keeps running.
    - messages: { confirmed_lost: 0, unconfirmed_lost: "<= 50" }
      at: [{ time: end, queues: { ha.q: { state: running } } }]
      timeline:
        - { event: node_paused, node: rabbit3, never: true }
        - { event: intentional_disconnect, never: true }
    # rabbit1 notices first, learns from rabbit3 that rabbit2 is alive, and disconnects from rabbit3, which then cannot
    # reach the listed node either.
    - messages: { confirmed_lost: 0, unconfirmed_lost: "<= 100" }
      at: [{ time: end, queues: { ha.q: { state: running } } }]
      timeline:
        - { event: node_paused, node: rabbit3 }
        - { event: intentional_disconnect }
    # rabbit2 notices first. Before pausing, it removes rabbit1 from the ring, in tables that it shares with rabbit3
    # (MIR-15), so there are two leaders. The first of them to stop deletes the ring (MIR-21, MIR-26), which leaves the
    # queue without a leader.
    - at: [{ time: end, queues: { ha.q: { state: [down, stopped] } } }]
      ends: queue_down
      unconfirmed: any
      not_recovered: any
      timeline:
        - { event: node_paused, node: rabbit3, never: true }
        - { event: queue_promoted, node: rabbit3, before: 14.4s }
  stuck: any
