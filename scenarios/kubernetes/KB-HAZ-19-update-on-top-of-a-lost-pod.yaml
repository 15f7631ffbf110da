# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-19-update-on-top-of-a-lost-pod
description: >-
  KB-HAZ-19. The worker node of pod 0 is down when the pod template changes. With `Parallel`, lower ordinals are
  ignored, so pod 2 is stopped too and quorum is lost. With `OrderedReady`, the update waits for pod 0.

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
  - { at: 30s, power_off: machine-0 }
  - { at: 120s, kubectl: rollout restart statefulset/rabbitmq }
settle: 3m
matrix:
  nodes.podManagementPolicy: [Parallel, OrderedReady]

expect:
  hazard:
    id: KB-HAZ-19
    rule: KB-4
    cells: { nodes.podManagementPolicy: Parallel }
    shows:
      timeline: [{ event: pod_state, node: rabbitmq-2, state: terminating }]
  other_damage: any
