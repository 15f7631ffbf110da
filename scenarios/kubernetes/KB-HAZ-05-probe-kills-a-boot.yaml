# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-05-probe-kills-a-boot
description: >-
  KB-HAZ-5. After a crash, the node needs 5 min to recover its queues. A liveness probe that requires a fully booted
  node kills it before it finishes, every time.

rabbitmq: "3.13"
nodes:
  kind: StatefulSet
  podManagementPolicy: Parallel
  publishNotReadyAddresses: true
  readinessProbe: { tcpSocket: { port: amqp } }
  livenessProbe: { exec: { command: [rabbitmq-diagnostics, status] }, initialDelaySeconds: 60, periodSeconds: 60, timeoutSeconds: 15 }
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, kill: rabbitmq-2 }
settle: 7m
matrix:
  timings.vm_boot: [5m, 20s]

expect:
  hazard:
    id: KB-HAZ-5
    rule: KB-20
    cells: { timings.vm_boot: 5m }
    shows:
      timeline: [{ event: node_started, node: rabbitmq-2, after: 31s, never: true }]
  any_of:
    - at: [{ time: end, nodes: { rabbitmq-2: [booting, down] } }]
    - at: [{ time: end, nodes: { rabbitmq-0: running, rabbitmq-1: running, rabbitmq-2: running } }]
  other_damage: any
