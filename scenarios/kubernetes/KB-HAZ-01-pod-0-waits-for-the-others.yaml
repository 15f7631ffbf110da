# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-01-pod-0-waits-for-the-others
description: >-
  KB-HAZ-1. All pods are deleted at once, as when worker nodes are replaced. Unless it happened to stop last, pod 0
  waits for peers that Kubernetes only creates once it is ready. With `podManagementPolicy: Parallel`, they all come
  back.

rabbitmq: "3.13"
nodes:
  kind: StatefulSet
  chart: "16.0"
  podManagementPolicy: OrderedReady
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
    id: KB-HAZ-1
    rule: KB-2
    sometimes: true
    cells: { nodes.podManagementPolicy: OrderedReady }
    shows:
      at: [{ time: end, nodes: { rabbitmq-0: booting, rabbitmq-1: down, rabbitmq-2: down } }]
  any_of:
    - at: [{ time: end, nodes: { rabbitmq-0: booting, rabbitmq-1: down, rabbitmq-2: down } }]
    - at: [{ time: end, nodes: { rabbitmq-0: running, rabbitmq-1: running, rabbitmq-2: running } }]
  other_damage: any
