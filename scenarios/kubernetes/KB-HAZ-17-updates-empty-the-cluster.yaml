# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-17-updates-empty-the-cluster
description: >-
  KB-HAZ-17. Pods without persistent volumes are restarted one at a time. The classic queue on pod 2 comes back empty,
  or not at all. With persistent volumes, its messages survive.

rabbitmq: "3.10"
nodes:
  kind: StatefulSet
  volumes: emptyDir
  podManagementPolicy: Parallel
  publishNotReadyAddresses: true
  readinessProbe: { tcpSocket: { port: amqp } }
queues:
  - { name: orders, declare_on: rabbitmq-2 }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 25s, confirms: true } }

chaos:
  - { at: 30s, kubectl: rollout restart statefulset/rabbitmq }
settle: 5m
matrix:
  nodes.volumes: [emptyDir, network]

expect:
  hazard:
    id: KB-HAZ-17
    rule: KB-8
    cells: { nodes.volumes: emptyDir }
    shows:
      messages: { confirmed_lost: { min: 1 } }
  other_damage: any
