# yaml-language-server: $schema=../scenario.schema.json
name: wedged-behind-a-delegate
description: >-
  Two mirrored queues have their leaders on different nodes and their mirrors on rabbit3. A channel alternates between
  publishing to both queues and to just one. The leaders receive their copies directly and in order, but on rabbit3 a
  publish for both mirrors goes through a delegate, and the next one sometimes overtakes it (NET-13). The mirror then
  waits forever for a copy that has already arrived (MIR-38), and stops confirming for that channel. When the leader's
  node is killed, it re-enqueues 1,000 messages that were acknowledged long ago (HAZ-42, HAZ-37).
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: news, type: direct }
policies:
  - { name: orders, pattern: "^orders$", definition: { ha-mode: nodes, ha-params: [rabbit@rabbit2, rabbit@rabbit3] } }
  - { name: audit, pattern: "^audit$", definition: { ha-mode: nodes, ha-params: [rabbit@rabbit1, rabbit@rabbit3] } }
queues:
  - { name: orders, durable: true, declare_on: rabbit2 }
  - { name: audit, durable: true, declare_on: rabbit1 }
bindings:
  - { source: news, destination: orders, routing_key: all }
  - { source: news, destination: audit, routing_key: all }
  - { source: news, destination: orders, routing_key: some }

workloads:
  - { name: till, publish: { exchange: news, routing_key: [all, some], via: rabbit1, messages: 1000, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: orders, via: rabbit3, prefetch: 100 } }

chaos:
  - { at: 8s, kill: rabbit2 }
settle: 10s

expect:
  messages:
    published: 1000
    confirmed: 1000
    confirmed_lost: 0
    duplicated: { min: 800 }
  availability:
    longest_without_confirm: { min: 6 }
  timeline:
    - { event: queue_promoted, queue: orders, node: rabbit3, synchronised: true, count: 1 }
    - { event: message_duplicated, hazard: HAZ-37, rule: MIR-38, count: { min: 100 } }
  parked: any
