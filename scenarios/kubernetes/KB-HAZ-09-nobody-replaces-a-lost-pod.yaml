# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-09-nobody-replaces-a-lost-pod
description: >-
  KB-HAZ-9. A worker node fails, but Kubernetes still lists it, so its pod stays Terminating. The pod is only replaced
  once somebody tells Kubernetes that the worker node is off.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  operator: "2.21"
  machines: [a, b, c, d]
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, power_off: c }
  - { at: 120s, kubectl: "taint nodes c node.kubernetes.io/out-of-service=nodeshutdown:NoExecute" }
settle: 7m
matrix:
  chaos.1.kubectl: [cordon d, "taint nodes c node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"]

expect:
  hazard:
    id: KB-HAZ-9
    rule: KB-28
    cells: { chaos.1.kubectl: cordon d }
    shows:
      timeline: [{ event: pod_state, node: rabbitmq-2, state: gone, never: true }]
  other_damage: any
