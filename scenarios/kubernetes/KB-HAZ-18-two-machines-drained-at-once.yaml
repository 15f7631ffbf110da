# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-18-two-machines-drained-at-once
description: >-
  KB-HAZ-18. Two worker nodes are drained at once. Without a PodDisruptionBudget, both pods stop together and the third
  loses quorum. With one, they are evicted one at a time.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  podManagementPolicy: Parallel
  publishNotReadyAddresses: true
  readinessProbe: { tcpSocket: { port: amqp } }
  podDisruptionBudget: null
  machines: [a, b, c, d, e]
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, kubectl: drain b }
  - { at: 30s, kubectl: drain c }
settle: 3m
matrix:
  nodes.podDisruptionBudget: [null, { maxUnavailable: 1 }]

expect:
  hazard:
    id: KB-HAZ-18
    rule: KB-25
    cells: { nodes.podDisruptionBudget: null }
    shows:
      availability: { longest_without_confirm: ">= 5" }
  other_damage: any
