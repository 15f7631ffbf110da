# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-03-paused-pod-blocks
description: >-
  KB-HAZ-3. Two worker nodes are lost and removed from Kubernetes. Pod 0 pauses because it is in the minority and
  becomes unready, so Kubernetes does not recreate the others. A `ping` liveness probe still passes.

rabbitmq: "3.13"
nodes:
  kind: StatefulSet
  podManagementPolicy: OrderedReady
  readinessProbe: { tcpSocket: { port: amqp }, periodSeconds: 10 }
  publishNotReadyAddresses: true
  machines: [a, b, c, d, e]
cluster_partition_handling: pause_minority
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, power_off: [b, c] }
  - { at: 90s, kubectl: "delete node b" }
  - { at: 90s, kubectl: "delete node c" }
settle: 7m
matrix:
  nodes.podManagementPolicy: [OrderedReady, Parallel]

expect:
  hazard:
    id: KB-HAZ-3
    rule: KB-2
    cells: { nodes.podManagementPolicy: OrderedReady }
    shows:
      at: [{ time: end, nodes: { rabbitmq-0: paused, rabbitmq-1: down, rabbitmq-2: down } }]
  any_of:
    - at: [{ time: end, nodes: { rabbitmq-0: paused, rabbitmq-1: down, rabbitmq-2: down } }]
    - at: [{ time: end, nodes: { rabbitmq-0: running, rabbitmq-1: running, rabbitmq-2: running } }]
  other_damage: any
