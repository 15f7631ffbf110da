# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-59-load-balancer-trusts-an-open-port
description: >-
  HAZ-59. During a partition with `ignore`, HAProxy's TCP health check passes on every node (CLI-16). It keeps sending
  clients to the isolated node, whose leader the other nodes never learn about. With `pause_minority`, that node closes
  its listeners, and clients end up on the majority side.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: ignore
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit2 }
proxies:
  - { name: haproxy, balance: first, check: { inter: 1s, rise: 2, fall: 2 } }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: haproxy, rate: 20/s, messages: 100, start: 10s, confirms: true } }

chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 15s
matrix:
  cluster_partition_handling: [ignore, pause_minority]

expect:
  hazard:
    id: HAZ-59
    rule: CLI-14
    cells: { cluster_partition_handling: ignore }
    shows:
      at: [{ time: 18s, seen_by: rabbit1, queues: { ha.q: { messages_ready: 100 } } }]
  other_damage: any
