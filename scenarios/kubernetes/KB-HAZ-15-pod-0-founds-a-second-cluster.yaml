# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-15-pod-0-founds-a-second-cluster
description: >-
  KB-HAZ-15. Pod 0 is deleted together with its PersistentVolumeClaim. Since RabbitMQ 4.1, pod 0 does not contact its
  peers, and forms its own cluster behind the same Service. Any other pod would rejoin by itself.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  chart: "16.0"
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, kubectl: "delete pvc data-rabbitmq-0" }
  - { at: 31s, kubectl: "delete pod rabbitmq-0" }
settle: 3m
matrix:
  chaos.0.kubectl: [delete pvc data-rabbitmq-0, delete pvc data-rabbitmq-2]

expect:
  hazard:
    id: KB-HAZ-15
    rule: KB-8
    cells: { chaos.0.kubectl: delete pvc data-rabbitmq-0 }
    shows:
      at: [{ time: end, members: { rabbitmq-0: [rabbitmq-0] } }]
  other_damage: any
