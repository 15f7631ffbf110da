# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-02-one-pod-is-no-majority
description: >-
  KB-HAZ-2. All pods are deleted at once. With Khepri, one of three pods can never elect a leader, and `forceBoot` has
  no effect. Kubernetes only creates the others once this pod is ready.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  chart: "16.0"
  podManagementPolicy: OrderedReady
  forceBoot: true
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, kubectl: "delete pod --all" }
settle: 7m
matrix:
  nodes.podManagementPolicy: [OrderedReady, Parallel]

expect:
  hazard:
    id: KB-HAZ-2
    rule: KB-2
    cells: { nodes.podManagementPolicy: OrderedReady }
    shows:
      at: [{ time: end, nodes: { rabbitmq-0: booting, rabbitmq-1: down, rabbitmq-2: down } }]
  any_of:
    - at: [{ time: end, nodes: { rabbitmq-0: booting, rabbitmq-1: down, rabbitmq-2: down } }]
    - at: [{ time: end, nodes: { rabbitmq-0: running, rabbitmq-1: running, rabbitmq-2: running } }]
  other_damage: any
