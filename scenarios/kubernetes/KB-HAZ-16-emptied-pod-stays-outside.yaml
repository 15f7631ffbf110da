# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-16-emptied-pod-stays-outside
description: >-
  KB-HAZ-16. Pod 2 loses its volume along with its claim. RabbitMQ 3.13 still lists the old member and rejects the blank
  pod, which starts standalone after 30 attempts. Since 4.0.8, the stale member is removed and the pod rejoins.

rabbitmq: "3.13"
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
  - { at: 30s, kubectl: delete pvc data-rabbitmq-2 }
  - { at: 31s, kubectl: delete pod rabbitmq-2 }
settle: 5m
matrix:
  rabbitmq: ["3.13", "4.1"]

expect:
  hazard:
    id: KB-HAZ-16
    rule: KB-8
    cells: { rabbitmq: "3.13" }
    shows:
      at: [{ time: end, members: { rabbitmq-2: [rabbitmq-2] } }]
  other_damage: any
