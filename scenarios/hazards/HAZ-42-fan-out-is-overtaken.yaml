# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-42-fan-out-is-overtaken
description: >-
  HAZ-42. A channel alternates between publishing to two queues on another node and to just one of them. A publish to
  both goes through a delegate on that node, while a publish to one is sent directly and sometimes arrives first
  (NET-13). A channel that always publishes to the same queues keeps its order.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: news, type: direct }
queues:
  - { name: orders, durable: true, declare_on: rabbit2 }
  - { name: audit, durable: true, declare_on: rabbit2 }
bindings:
  - { source: news, destination: orders, routing_key: all }
  - { source: news, destination: audit, routing_key: all }
  - { source: news, destination: orders, routing_key: some }

workloads:
  - { name: till, publish: { exchange: news, routing_key: [all, some], via: rabbit1, messages: 1000, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit2, prefetch: 10 } }

settle: 5s
matrix:
  workloads.till.publish.routing_key: [[all, some], [all]]

expect:
  hazard:
    id: HAZ-42
    rule: NET-13
    outcome: reordered
    cells: { workloads.till.publish.routing_key: [all, some] }
  other_damage: any
