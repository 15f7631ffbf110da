# yaml-language-server: $schema=../scenario.schema.json
name: should-i-migrate
description: >-
  Should you migrate from mirrored queues? The same load and network partition hit a classic queue that is
  mirrored to all nodes, and a quorum queue. Autoheal restarts the isolated node, which hosted the leader. The
  mirrored queue has a split-brain, and loses the 900 messages that this leader confirmed (HAZ-8); with one
  seed in three, the rest are also stuck behind a synchronisation (HAZ-51). The quorum queue never confirms
  the messages on the isolated side, so their publisher knows about them (HAZ-62). Only the queue argument
  differs, because policies with `ha-` keys do not apply to quorum queues. Use `--seeds 20 --json` for the
  numbers.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: autoheal
matrix: { queues.0.arguments.x-queue-type: [classic, quorum] }
policies:
  - { name: ha-all, pattern: "^orders$", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: classic } }
workloads:
  - { name: wrong-side, publish: { routing_key: orders, via: rabbit1, rate: 50/s, stop: 26s, confirms: true } }
  - { name: right-side, publish: { routing_key: orders, via: rabbit2, rate: 50/s, stop: 26s, confirms: true } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 40s

expect:
  messages: { published: { min: 2590 }, confirmed: { min: 1690 }, waiting_twice: 0 }
  at:
    - { time: end, nodes: { rabbit1: running, rabbit2: running, rabbit3: running } }
  lost: any
  stuck: any
  ends: [queue_down, partitioned]
  unconfirmed: any
  not_recovered: any
