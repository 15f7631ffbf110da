# yaml-language-server: $schema=../scenario.schema.json
name: sync-over-narrow-link
description: >-
  Copying messages to a new mirror makes nodes take each other for dead if the link needs longer than `net_ticktime` for
  64 KiB. Here the guide's warning is right after all. A node counts only whole packets. Erlang cuts longer messages
  into fragments of that size, and every sign of life waits behind them. A real cluster with `net_ticktime` 1s had a
  nodedown within 1.3 s of the first copy at 0.3 and at 0.45 Mbit/s, and never at 2 Mbit/s and more. The batch size
  plays no part.

nodes:
  rabbit1:
  rabbit2: { running: false } # a member that is down until it is started
net_ticktime: 1s
links:
  - { between: all, latency: 200us, bandwidth: 300kbit }
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: load, publish: { routing_key: ha.q, via: rabbit1, messages: 2000, body: 1kB, start: 1s, confirms: true, max_in_flight: 200 } }

chaos:
  - { at: 10s, start: rabbit2 }
settle: 60s

expect:
  messages: { published: 2000, confirmed: 2000, confirmed_lost: 0 }
  timeline:
    - { event: sync_started, queue: ha.q, count: 1, after: 10s }
    - { event: nodedown, node: rabbit1, peer: rabbit2, after: 14s, before: 25s }
    # The empty mirror leads beside the leader that it was copied from: a partition without any cut.
    - { event: queue_promoted, queue: ha.q, node: rabbit2, synchronised: false, count: 1 }
  at:
    - { time: 30s, queues: { ha.q: { state: running } } }
