# yaml-language-server: $schema=../scenario.schema.json
name: freeze
description: >-
  The leader's VM freezes for 16 s, as it might after SIGSTOP or during a live migration. Its peers declare it
  down and promote a mirror. The old leader resumes, unaware that any time has passed, and serves its stale
  replica. All 300 messages are processed twice, and with `ignore` the split-brain persists (HAZ-64, NET-9,
  NET-21).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: load, publish: { routing_key: ha.q, via: rabbit2, rate: 200/s, messages: 300, start: 1s, confirms: true } }
  - { name: meanwhile, consume: { queue: ha.q, via: rabbit3, prefetch: 10, processing_time: 1ms, start: 18s, stop: 22s } }
  - { name: afterwards, consume: { queue: ha.q, via: rabbit1, prefetch: 10, processing_time: 1ms, start: 28s } }

chaos:
  - { at: 8s, freeze: rabbit1, for: 16s }
settle: 20s

expect:
  not_recovered: 1   # a consumer is left on the other side of the partition
  messages:
    published: 300
    confirmed: 300
    confirmed_lost: 0
    delivered: 600
    duplicated: 300
    redelivered: 300 # by the promoted mirror; the old leader had not delivered anything yet, so it flags nothing
    drained: 0
  workloads:
    meanwhile: { delivered: 300 }
    afterwards: { delivered: 300, redelivered: 0 }
  at:
    - { time: 20s, nodes: { rabbit1: frozen, rabbit2: running, rabbit3: running } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      # Whether the other nodes report the partition too is a race (CLU-10).
      partitions: { rabbit1: [rabbit2, rabbit3] }
      running: { rabbit1: [rabbit1], rabbit2: [rabbit2, rabbit3], rabbit3: [rabbit2, rabbit3] }
    - { time: end, seen_by: rabbit1, queues: { ha.q: { master: rabbit1 } } }
    - { time: end, seen_by: rabbit2, queues: { ha.q: { master: [rabbit2, rabbit3] } } }
  timeline:
    - { event: nodedown, peer: rabbit1, count: 2, after: 12.8s, before: 14.4s }
    # When rabbit1 resumes, its connections are gone, so it gets a nodedown for every peer at once.
    - { event: nodedown, node: rabbit1, count: 2, after: 24s, before: 25s }
    - { event: queue_promoted, node: [rabbit2, rabbit3], synchronised: true, count: 1, before: 14.9s }
    - { event: node_paused, never: true }
  ends: partitioned
