# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-14-update-runs-ahead
description: >-
  KB-HAZ-14. A `ping` readiness probe passes while the node is still booting, so the rolling update stops the next pod
  before the previous one has recovered, and the queue loses quorum. A probe on the AMQP port waits for the node.

rabbitmq: "3.13"
nodes:
  kind: StatefulSet
  podManagementPolicy: Parallel
  publishNotReadyAddresses: true
  readinessProbe: { exec: { command: rabbitmq-diagnostics -q ping }, timeoutSeconds: 10 }
timings: { vm_boot: 40s }
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, kubectl: rollout restart statefulset/rabbitmq }
settle: 5m
matrix:
  nodes.readinessProbe:
    - { exec: { command: rabbitmq-diagnostics -q ping }, timeoutSeconds: 10 }
    - { tcpSocket: { port: amqp } }

expect:
  hazard:
    id: KB-HAZ-14
    rule: KB-4
    cells: { nodes.readinessProbe: { exec: { command: rabbitmq-diagnostics -q ping }, timeoutSeconds: 10 } }
    shows:
      availability: { longest_without_confirm: ">= 5" }
  other_damage: any
