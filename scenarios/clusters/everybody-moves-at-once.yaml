# yaml-language-server: $schema=../scenario.schema.json
name: everybody-moves-at-once
description: >-
  A blue-green migration in which all clients move to the new cluster at the same time. The consumer was behind, so the
  backlog and its unacknowledged messages are left in the old cluster.
rabbitmq: "3.10"
nodes:
  blue1: { cluster: blue }
  blue2: { cluster: blue }
  blue3: { cluster: blue }
  green1: { cluster: green }
  green2: { cluster: green }
  green3: { cluster: green }
queues:
  - { name: orders, type: quorum, cluster: [blue, green] }
workloads:
  - { name: shop, publish: { routing_key: orders, via: [blue1, blue2], rate: 50/s, stop: 60s, confirms: true, republish_unconfirmed: true } }
  - { name: till, consume: { queue: orders, via: [blue3, blue2], start: 10s, prefetch: 20, processing_time: 10ms } }
chaos:
  - { at: 15s, move_clients: { to: green } }
settle: 20s

expect:
  messages: { confirmed_lost: 0 }
  queues:
    orders: { drained: "> 200" }
    orders@green: { drained: 0 }
  stuck: any
  not_recovered: any
