# yaml-language-server: $schema=../scenario.schema.json
name: autoheal-half-seen-partition
description: >-
  With `autoheal`, the whole network heals at once, but the nodes reconnect up to a few seconds apart, so autoheal often
  decides while one link is still down. It treats the two nodes that have just reconnected as one side and the third as
  the other, and restarts the losers (PAR-16, PAR-19, PAR-20). Recovery takes one to four rounds, some of which are
  aborted (PAR-25), and can leave a queue without a leader (MIR-26). Run this file with many seeds, and compare the
  winners, the losses and the final queue state.
rabbitmq: "3.10"
seeds: 20
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

# Each side has two clients, so neither outweighs the other, and nor does half of a side.
workloads:
  - { name: pub1, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 1s, stop: 46s, confirms: true } }
  - { name: pub2, publish: { routing_key: ha.q, via: rabbit2, rate: 20/s, start: 1s, stop: 46s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit1, prefetch: 10, processing_time: 2ms, start: 1s } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 2ms, start: 1s } }

chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 20s

expect:
  at:
    - { time: 27s, nodes: { rabbit1: running, rabbit2: running, rabbit3: running }, partitions: {} }
    - { time: 27s, seen_by: rabbit1, queues: { ha.q: { state: running, master: rabbit1 } } }
    - { time: 27s, seen_by: rabbit2, queues: { ha.q: { state: running, master: [rabbit2, rabbit3] } } }
    - { time: end, nodes: { rabbit1: running, rabbit2: running, rabbit3: running } }
  timeline:
    - { event: nodedown, node: rabbit1, count: 2, before: 14.4s }
    - { event: nodedown, peer: rabbit1, count: 2, before: 14.4s }
    - { event: autoheal_winner, before: 28s, never: true }
    - { event: autoheal_winner, count: { min: 1, max: 4 }, after: 28s }
    - { event: node_restarting, after: 28s }
    - { event: node_paused, never: true }
  any_of:
    # The cluster has recovered, whichever side won.
    - at: [{ time: end, queues: { ha.q: { state: running } } }]
      messages: { unreachable: 0 }
    # Every operation on the queue hangs, and its messages are unreachable.
    - at: [{ time: end, queues: { ha.q: { state: [down, stopped] } } }]
      stuck: any
      not_recovered: any
  sometimes:
    timeline: [{ event: autoheal_winner, count: { min: 2 } }]
  ends: [healthy, partitioned, queue_down]
