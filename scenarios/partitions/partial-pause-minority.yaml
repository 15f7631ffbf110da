# yaml-language-server: $schema=../scenario.schema.json
name: partial-pause-minority
description: >-
  Only the link between rabbit1 and rabbit2 fails, and rabbit3 can see both, so no node is in the minority. The first
  node to notice checks with rabbit3, and then pauses until it can see *all* members (PAR-13, PAR-14). The timing of the
  net ticks determines which node pauses, or whether both do and rabbit3 runs alone (PAR-15, HAZ-53). Either way, no
  confirmed message is lost.
seeds: 20
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s # an unreachable peer is declared down 5 to 6.25 s after its last byte (NET-3)
cluster_partition_handling: pause_minority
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
    - { time: 25s, nodes: { rabbit3: running } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      partitions: {}
      running: { rabbit1: [rabbit1, rabbit2, rabbit3], rabbit2: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] }
  timeline:
    - { event: nodedown, node: rabbit1, peer: rabbit2, count: 1, after: 12.8s, before: 14.4s }
    - { event: nodedown, node: rabbit2, peer: rabbit1, count: 1, after: 12.8s, before: 14.4s }
    - { event: nodedown, node: rabbit3, never: true } # a paused node keeps its VM running and stays connected to its peers
    - { event: node_paused, node: rabbit3, never: true }
    - { event: partial_partition_detected, node: [rabbit1, rabbit2] }
    - { event: intentional_disconnect, never: true }
  any_of:
    # The first node to notice pauses until it can see all members. The second finds that rabbit3 no longer reports the
    # first as running, and carries on.
    - messages: { confirmed_lost: 0, unconfirmed_lost: "<= 50" }
      at:
        - { time: 25s, nodes: { rabbit1: paused, rabbit2: running } }
        - { time: end, queues: { ha.q: { state: running } } }
      timeline: [{ event: node_resumed, node: rabbit1, count: 1, after: 38s }]
    - messages: { confirmed_lost: 0, unconfirmed_lost: "<= 50" }
      at:
        - { time: 25s, nodes: { rabbit1: running, rabbit2: paused } }
        - { time: end, queues: { ha.q: { state: running } } }
      timeline: [{ event: node_resumed, node: rabbit2, count: 1, after: 38s }]
    # Or the second node notices before the first has stopped its application. That leaves rabbit3 alone, but with no
    # reason to pause.
    - messages: { confirmed_lost: 0, unconfirmed_lost: "<= 100" }
      at:
        - { time: 25s, nodes: { rabbit1: paused, rabbit2: paused } }
        - { time: end, queues: { ha.q: { state: running } } }
    # Or rabbit2 removes rabbit1 from the ring before pausing, in tables that it shares with rabbit3 (MIR-15). rabbit3
    # promotes its mirror while the old leader is still running. The old leader finds that it was removed, stops, and
    # deletes the new leader's ring (MIR-21, MIR-26). The queue has no leader although all its nodes are up.
    - at:
        - { time: 25s, nodes: { rabbit1: running, rabbit2: paused } }
        - { time: end, queues: { ha.q: { state: [down, stopped] } } }
      timeline: [{ event: queue_promoted, node: rabbit3, before: 14.4s }]
  stuck: any
  unconfirmed: any
  not_recovered: any
  ends: [healthy, queue_down]
