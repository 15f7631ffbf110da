# yaml-language-server: $schema=../scenario.schema.json
name: wan-cluster-autoheal
description: >-
  A single cluster with `autoheal` spans a WAN link that fails for 30 s, under the same workload as the other scenarios
  in this directory. Both sites keep working independently. When the link is back, autoheal wipes the smaller site, and
  the messages that it confirmed in the meantime are lost. The cluster is available, but not consistent.
rabbitmq: "3.10"
nodes: [east1, east2, west1]
net_ticktime: 8s
cluster_partition_handling: autoheal
links:
  - { between: [east1, west1], latency: 40ms }
  - { between: [east2, west1], latency: 40ms }
exchanges:
  - { name: orders, type: fanout }
queues:
  - { name: ledger, declare_on: east1 }
  - { name: stock, declare_on: west1 }
bindings:
  - { source: orders, destination: ledger }
  - { source: orders, destination: stock }
policies:
  - { name: mirrored, pattern: "^(ledger|stock)$", definition: { ha-mode: all, ha-sync-mode: automatic } }

workloads:
  - { name: east-till, publish: { exchange: orders, via: east1, rate: 50/s, start: 1s, stop: 60s, confirms: true, republish_unconfirmed: true } }
  - { name: west-till, publish: { exchange: orders, via: west1, rate: 50/s, start: 1s, stop: 60s, confirms: true, republish_unconfirmed: true } }
  - { name: east-office, consume: { queue: ledger, via: east1, prefetch: 100 } }
  - { name: west-office, consume: { queue: stock, via: west1, prefetch: 100 } }
chaos:
  - { at: 10s, partition: [[east1, east2], [west1]], for: 30s }
settle: 60s

expect:
  workloads:
    west-till: { longest_without_confirm: { min: 5, max: 90 } }
    east-office: { delivered_unique: { max: 4600 } }
  sometimes:
    queues: { ledger: { confirmed_lost: { min: 1000 } } }
  timeline:
    - { event: node_paused, never: true }
    - { event: autoheal_winner, count: { min: 1 } }
  lost: any
  stuck: any
  not_recovered: any
  ends: [degraded, healthy, queue_down]
