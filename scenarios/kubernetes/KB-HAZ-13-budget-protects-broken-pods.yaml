# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-13-budget-protects-broken-pods
description: >-
  KB-HAZ-13. Two of three pods are unready because somebody stopped RabbitMQ in them. The PodDisruptionBudget blocks
  their eviction, so their worker nodes cannot be drained.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  podManagementPolicy: Parallel
  publishNotReadyAddresses: true
  readinessProbe: { tcpSocket: { port: amqp } }
  podDisruptionBudget: { maxUnavailable: 1, unhealthyPodEvictionPolicy: IfHealthyBudget }
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, rabbitmqctl: stop_app, on: rabbitmq-1 }
  - { at: 30s, rabbitmqctl: stop_app, on: rabbitmq-2 }
  - { at: 120s, kubectl: "drain machine-2 --ignore-daemonsets" }
settle: 7m
matrix:
  nodes.podDisruptionBudget.unhealthyPodEvictionPolicy: [IfHealthyBudget, AlwaysAllow]

expect:
  hazard:
    id: KB-HAZ-13
    rule: KB-25
    cells: { nodes.podDisruptionBudget.unhealthyPodEvictionPolicy: IfHealthyBudget }
    shows:
      timeline: [{ event: eviction_refused, node: rabbitmq-2 }]
  other_damage: any
