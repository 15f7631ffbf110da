# yaml-language-server: $schema=../scenario.schema.json
name: sync-over-narrow-link
description: >-
  Synchronising a new mirror causes a false partition if the link needs longer than `net_ticktime` to carry 64 KiB, so
  here the warning in RabbitMQ's guide does apply. Erlang splits large messages into fragments of that size, only
  whole packets count as activity, and ticks queue up behind them. A real cluster with a `net_ticktime` of 1 s
  reported a nodedown within 1.3 s at 0.3 and 0.45 Mbit/s, and never at 2 Mbit/s or more. The batch size makes no
  difference.
rabbitmq: "3.10"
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
    # The empty mirror is promoted alongside the leader that it was copying from: a split-brain without any network failure.
    - { event: queue_promoted, queue: ha.q, node: rabbit2, synchronised: false, count: 1 }
  at:
    - { time: 30s, queues: { ha.q: { state: running } } }
  other_damage: any
