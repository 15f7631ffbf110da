# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-07-no-room-for-a-new-pod
description: >-
  KB-HAZ-7. A cluster is scaled from three pods to five, but only four can be scheduled. From then on, any pod that
  restarts stays unready, because the startup probe counts members.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  operator: "2.21"
  podAntiAffinity: required
  machines: [a, b, c, d]
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, apply: { replicas: 5 } }
  - { at: 200s, kubectl: "delete pod rabbitmq-1" }
settle: 7m
matrix:
  nodes.machines: [[a, b, c, d], [a, b, c, d, e]]

expect:
  hazard:
    id: KB-HAZ-7
    rule: KB-44
    cells: { nodes.machines: [a, b, c, d] }
    shows:
      timeline: [{ event: pod_state, node: rabbitmq-1, state: restarting, after: 300s }]
  any_of:
    - timeline: [{ event: pod_state, node: rabbitmq-4, state: waiting }]
  other_damage: any
