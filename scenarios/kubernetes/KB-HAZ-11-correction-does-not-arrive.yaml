# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-11-correction-does-not-arrive
description: >-
  KB-HAZ-11. An update puts the readiness probe on the wrong port. Fixing the template has no effect, because the
  controller waits for the broken pod to become ready. Deleting that pod unblocks the rollout.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  podManagementPolicy: OrderedReady
  publishNotReadyAddresses: true
  readinessProbe: { tcpSocket: { port: amqp } }
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, apply: { readinessProbe: { tcpSocket: { port: 5673 } } } }
  - { at: 200s, apply: { readinessProbe: { tcpSocket: { port: amqp } } } }
  - { at: 300s, kubectl: "delete pod rabbitmq-2" }
settle: 7m
matrix:
  chaos.2.kubectl: [uncordon machine-2, delete pod rabbitmq-2]

expect:
  hazard:
    id: KB-HAZ-11
    rule: KB-2
    cells: { chaos.2.kubectl: uncordon machine-2 }
    shows:
      timeline: [{ event: pod_state, node: rabbitmq-2, state: ready, never: true }]
  other_damage: any
