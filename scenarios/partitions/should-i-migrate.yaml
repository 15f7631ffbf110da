# yaml-language-server: $schema=../scenario.schema.json
name: should-i-migrate
description: >-
  The same load and the same partition hit a classic queue that is mirrored to all nodes, and a quorum queue. This
  matrix answers the question of everybody who has mirrored queues. Autoheal restarts the node that was alone, with its
  leader. The mirrored queue had two leaders by then. The 900 messages that the losing leader confirmed are lost
  (HAZ-8), and with one seed in three the rest stays out of reach behind a synchronisation (HAZ-51). The quorum queue
  had one leader. It never confirmed the messages on the wrong side, and their publisher knows that (HAZ-62). Only the
  argument of the queue differs, since policies with `ha-` keys do not apply to quorum queues. `--seeds 20 --json`
  counts.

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
  messages: { published: { min: 2590 }, confirmed: { min: 1690 }, duplicated: 0 }
  at:
    - { time: end, nodes: { rabbit1: running, rabbit2: running, rabbit3: running } }
