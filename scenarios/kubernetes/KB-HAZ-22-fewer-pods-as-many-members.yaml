# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-22-fewer-pods-as-many-members
description: >-
  KB-HAZ-22. A StatefulSet is scaled from three pods to one. The other two remain cluster members, so the queue loses
  quorum. It recovers when the StatefulSet is scaled back to three.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  podManagementPolicy: Parallel
  publishNotReadyAddresses: true
  readinessProbe: { tcpSocket: { port: amqp } }
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, kubectl: scale statefulset/rabbitmq --replicas=1 }
  - { at: 120s, kubectl: scale statefulset/rabbitmq --replicas=3 }
settle: 5m
matrix:
  chaos.1.kubectl: [uncordon machine-0, scale statefulset/rabbitmq --replicas=3]

expect:
  hazard:
    id: KB-HAZ-22
    rule: KB-3
    cells: { chaos.1.kubectl: uncordon machine-0 }
    shows:
      at: [{ time: end, nodes: { rabbitmq-1: down, rabbitmq-2: down } }]
  other_damage: any
