# yaml-language-server: $schema=../scenario.schema.json
name: autoheal-staggered-heal
description: >-
  A shop runs on three nodes with a mirrored queue, and a network partition causes a split-brain. Both sides have a leader
  and confirm orders, and the backlog from before the partition is processed twice. When the network heals, `autoheal`
  keeps the side with more clients and wipes the other, including orders that the broker had confirmed (PAR-17, PAR-26,
  HAZ-8). Look at which confirmed messages were lost, which were duplicated, and which node led the queue when.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s # 60 s by default; at 5 s, an unreachable node is declared down after 5 to 6.25 s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.orders, durable: true, declare_on: rabbit1 }

workloads:
  # Orders come in on both sides of the partition. Autoheal counts connections, and rabbit2 has the most.
  - { name: shop-left, publish: { routing_key: ha.orders, via: rabbit1, rate: 20/s, start: 1s, stop: 70s, confirms: true } }
  - { name: shop-right, count: 4, publish: { routing_key: ha.orders, via: rabbit2, rate: 5/s, start: 1s, stop: 70s, confirms: true } }
  # Two warehouses, each slightly too slow for its side, so that there is a backlog when the partition starts.
  - { name: warehouse-left, consume: { queue: ha.orders, via: rabbit1, prefetch: 5, processing_time: 60ms, start: 2s } }
  - { name: warehouse-right, consume: { queue: ha.orders, via: rabbit3, prefetch: 5, processing_time: 60ms, start: 2s } }

chaos:
  - { at: 15s, partition: [[rabbit1], [rabbit2, rabbit3]] }
  # The links are restored one at a time. Autoheal waits for full connectivity.
  - { at: 40s, heal: [[rabbit1, rabbit3]] }
  - { at: 55s, heal: [[rabbit1, rabbit2]] }
settle: 20s

expect:
  messages:
    # About 127 orders are queued when the partition starts, and both sides process them.
    duplicated: { min: 110, max: 140 }
    # rabbit1 then takes in 20 orders/s and delivers 16.7. After 40 s it has 260 left, all confirmed, and is wiped.
    confirmed_lost: { min: 240, max: 300 }
    unconfirmed_lost: { max: 2 } # the messages in flight when rabbit1 was restarted
  at:
    # Both sides are serving clients, and no partition has been reported yet.
    - { time: 30s, nodes: { rabbit1: running, rabbit2: running, rabbit3: running }, partitions: {} }
    - { time: 30s, seen_by: rabbit1, queues: { ha.orders: { master: rabbit1, mirrors: [] } } }
    - { time: 30s, seen_by: rabbit2, queues: { ha.orders: { master: [rabbit2, rabbit3] } } }
    - time: end
      nodes: { rabbit1: running, rabbit2: running, rabbit3: running }
      partitions: {}
      running: { rabbit1: [rabbit1, rabbit2, rabbit3], rabbit2: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] }
      queues: { ha.orders: { state: running, master: [rabbit2, rabbit3] } }
  timeline:
    - { event: nodedown, node: rabbit1, count: 2, after: 19.8s, before: 21.4s }
    - { event: queue_promoted, node: [rabbit2, rabbit3], synchronised: true, after: 19.8s, before: 21.9s }
    - { event: autoheal_winner, before: 55s, never: true }
    - { event: autoheal_winner, winner: [rabbit2, rabbit3], after: 55s }
    - { event: autoheal_winner, winner: rabbit1, never: true }
    - { event: node_restarting, node: rabbit1, by: [rabbit2, rabbit3], count: 1 }
    - { event: message_lost, hazard: HAZ-8, count: { min: 240 } }
    - { event: message_duplicated, hazard: HAZ-12, count: { min: 100 } }
  lost: any
