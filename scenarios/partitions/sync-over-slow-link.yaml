# yaml-language-server: $schema=../scenario.schema.json
name: sync-over-slow-link
description: >-
  A new mirror copies 50,000 messages of 1 kB over a 30 Mbit/s link, with a `net_ticktime` of 1 s. RabbitMQ's guide
  warns of a false partition unless the batch size is below bandwidth × tick time / message size, here 3,750. The link
  is saturated for over 13 s, but every 64 KiB fragment counts as activity (NET-2), so no node is declared down,
  whatever the batch size (see sync-over-narrow-link for a link that is too slow). The real impact is that nothing is
  confirmed until synchronisation finishes, because all traffic to the mirror queues up behind it (MIR-28, MIR-30,
  HAZ-51).
rabbitmq: "3.10"
nodes:
  rabbit1:
  rabbit2: { running: false } # a member that is down until it is started
net_ticktime: 1s
links:
  - { between: all, latency: 200us, bandwidth: 30Mbit }
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic, ha-sync-batch-size: 4096 } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: load, publish: { routing_key: ha.q, via: rabbit1, messages: 50000, body: 1kB, start: 1s, confirms: true, max_in_flight: 2000 } }
  - { name: live, publish: { routing_key: ha.q, via: rabbit1, rate: 10/s, messages: 600, start: 6s, confirms: true } }

chaos:
  - { at: 30s, start: rabbit2 }
settle: 50s

# Below, at and above the guide's limit.
matrix:
  policies.0.definition.ha-sync-batch-size: [100, 4096, 50000]

expect:
  messages:
    published: 50600
    confirmed: 50600
    nacked: 0
    confirmed_lost: 0
    drained: 50600
    drained_deliveries: 50600
  availability:
    longest_without_confirm: { min: 13, max: 20 } # 50,000 × 1 kB × 8 / 30 Mbit/s = 13.3 s
  at:
    - { time: 29s, queues: { ha.q: { state: running, mirrors: [] } } }
    - { time: 45s, queues: { ha.q: { master: rabbit1, mirrors: [rabbit2], synchronised_mirrors: [] } } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running }
      partitions: {}
      queues: { ha.q: { state: running, master: rabbit1, mirrors: [rabbit2], synchronised_mirrors: [rabbit2] } }
  timeline:
    - { event: nodedown, never: true }
    - { event: partition_detected, never: true }
    - { event: sync_started, queue: ha.q, count: 1, after: 30s, before: 40s }
    # The leader has sent its last batch, most of which is still buffered in the connection.
    - { event: sync_finished, queue: ha.q, count: 1, after: 30s }
    # The transfer takes 13.3 s, and starts at 34 s at the earliest.
    - { event: mirror_synchronised, queue: ha.q, node: rabbit2, count: 1, after: 47s, before: 58s }
    - { event: sync_cancelled, never: true }
