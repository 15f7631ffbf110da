# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-12-one-of-two-pods
description: >-
  KB-HAZ-12. One of two pods is deleted. The other loses its majority and pauses, so no client is served until the first
  is back. With three pods, clients barely notice.

rabbitmq: "3.13"
nodes:
  kind: StatefulSet
  replicas: 2
  podManagementPolicy: Parallel
  publishNotReadyAddresses: true
  readinessProbe: { tcpSocket: { port: amqp } }
cluster_partition_handling: pause_minority
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, kubectl: delete pod rabbitmq-1 }
settle: 5m
matrix:
  nodes.replicas: [2, 3]

expect:
  hazard:
    id: KB-HAZ-12
    rule: KB-23
    cells: { nodes.replicas: 2 }
    shows:
      timeline: [{ event: node_paused, node: rabbitmq-0 }]
  other_damage: any
