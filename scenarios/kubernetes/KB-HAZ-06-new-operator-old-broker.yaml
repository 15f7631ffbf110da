# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-06-new-operator-old-broker
description: >-
  KB-HAZ-6. The cluster operator is upgraded to 2.22, whose startup probe calls an endpoint that RabbitMQ 4.1 does not
  have. Pod 2 is restarted every 5 min, while pods 0 and 1 keep running.

rabbitmq: "4.1"
nodes:
  kind: StatefulSet
  operator: "2.21"
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, apply: { operator: "2.22" } }
settle: 7m
matrix:
  rabbitmq: ["4.1", "4.3"]

expect:
  hazard:
    id: KB-HAZ-6
    rule: KB-44
    cells: { rabbitmq: "4.1" }
    shows:
      timeline: [{ event: pod_state, node: rabbitmq-2, state: restarting }]
  any_of:
    - timeline: [{ event: pod_state, node: rabbitmq-0, state: terminating, never: true }]
    - at: [{ time: end, nodes: { rabbitmq-0: running, rabbitmq-1: running, rabbitmq-2: running } }]
  other_damage: any
