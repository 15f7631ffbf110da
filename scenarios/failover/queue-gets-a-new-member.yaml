# yaml-language-server: $schema=../scenario.schema.json
name: queue-gets-a-new-member
description: >-
  A machine is lost for good, forgotten, and replaced by a new node. The queue is left with two members, and nobody
  thinks of `rabbitmq-queues grow`. Here the queue adds a member by itself, ten seconds after the new node has joined
  (Q4-3), so it survives the next loss. This feature is off by default. With `--set
  config.quorum_queue.continuous_membership_reconciliation.enabled=false` the queue stands still from the second loss
  on.

rabbitmq: "4.3"
nodes: { rabbit1: {}, rabbit2: {}, rabbit3: {}, rabbit4: { clustered: false } }
config:
  quorum_queue.continuous_membership_reconciliation.enabled: true
  quorum_queue.continuous_membership_reconciliation.target_group_size: 3
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 20/s, stop: 90s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, prefetch: 10, processing_time: 5ms } }

chaos:
  - { at: 10s, kill: rabbit3 }
  - { at: 15s, rabbitmqctl: forget_cluster_node rabbit@rabbit3, on: rabbit1 }
  - { at: 25s, rabbitmqctl: join_cluster rabbit@rabbit1, on: rabbit4 }
  - { at: 60s, kill: rabbit2 }
settle: 10s

expect:
  messages: { confirmed_lost: 0 }
  availability: { longest_without_confirm: "< 5" }
  timeline:
    - { event: member_added, queue: orders, node: rabbit4, count: 1 }
