# yaml-language-server: $schema=../scenario.schema.json
name: two-nodes-pause-minority
description: >-
  One of two nodes is not a majority, so with `pause_minority` a partition pauses both (PAR-8, HAZ-52), and nobody can
  publish or consume until it heals. Channels that opened during the partition can still get confirms just before the
  pause, for messages that are then lost (HAZ-90). Look at the length of the outage, and at the state of both nodes.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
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
  - { name: reader-right, consume: { queue: ha.q, via: rabbit2, prefetch: 10, processing_time: 1ms, start: 20s, stop: 30s } }
  # Each side gets 40 messages that are still queued when the network heals.
  - { name: waiting-left, publish: { routing_key: ha.q, via: rabbit1, rate: 50/s, messages: 40, start: 32s, confirms: true } }
  - { name: waiting-right, publish: { routing_key: ha.q, via: rabbit2, rate: 50/s, messages: 40, start: 32s, confirms: true } }

chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2]], for: 30s }
settle: 25s

expect:
  messages:
    published: 680
    confirmed: { min: 630, max: 680 } # 300 before the partition, 280 after it heals, and those of the new channels
    delivered: 0 # both consumers start and stop without ever connecting
    duplicated: 0
  workloads:
    window-left: { published: 50, confirmed: 50 }
    window-right: { published: 50 }
    apart-left: { published: 100, confirmed: 100 }
    apart-right: { published: 100, confirmed: 100 }
  at:
    - time: 25s
      nodes: { rabbit1: paused, rabbit2: paused }
      clients: { window-left: disconnected, window-right: disconnected }
    - time: end
      nodes: { rabbit1: running, rabbit2: running }
      partitions: {}
      running: { rabbit1: [rabbit1, rabbit2], rabbit2: [rabbit1, rabbit2] }
      queues: { ha.q: { state: running, master: [rabbit1, rabbit2] } }
  timeline:
    # Each node has its own tick timer, and detects the partition within one tick after net_ticktime.
    - { event: nodedown, node: rabbit1, count: 1, after: 12.8s, before: 14.4s }
    - { event: nodedown, peer: rabbit1, count: 1, after: 12.8s, before: 14.4s }
    - { event: node_paused, node: rabbit1, after: 12.8s, before: 14.4s }
    - { event: node_paused, node: rabbit2, after: 12.8s, before: 14.4s }
    - { event: node_resumed, node: rabbit1, count: 1, after: 38s }
    - { event: node_resumed, node: rabbit2, count: 1, after: 38s }
  # The node whose Mnesia starts first supplies the metadata (PAR-9). Its replica survives, including the messages that
  # only it accepted before the partition was detected. Those on the other side are lost.
  any_of:
    - messages: { drained: 630 }
      workloads: { window-left: { confirmed_lost: 50 }, window-right: { confirmed_lost: 0, unconfirmed_lost: 0 } }
    - messages: { drained: 630 }
      workloads: { window-left: { confirmed_lost: 0 } }
    - messages: { drained: 580 }
      workloads: { window-left: { confirmed_lost: 50 } }
    # rabbit2 resumes first. Until rabbit1 brings the queue back, it confirms and drops messages as unroutable (BRK-10).
    # That can hit "apart-right", "waiting-right" or both. In 12 runs on a real 3.10 cluster, it hit each of them once.
    - messages: { confirmed: 630, drained: { min: 490, max: 590 } }
      workloads: { window-left: { confirmed_lost: 0 }, apart-left: { confirmed_lost: 0 }, waiting-left: { confirmed_lost: 0 } }
  unconfirmed: any
  lost: any
