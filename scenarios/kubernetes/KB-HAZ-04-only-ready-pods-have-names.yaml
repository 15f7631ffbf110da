# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-04-only-ready-pods-have-names
description: >-
  KB-HAZ-4. All pods restart at once. Without `publishNotReadyAddresses`, only ready pods have DNS records, and none
  becomes ready until it finds its peers.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  podManagementPolicy: Parallel
  readinessProbe: { exec: { command: [rabbitmq-diagnostics, check_running] }, periodSeconds: 10, timeoutSeconds: 15 }
  publishNotReadyAddresses: false
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, kubectl: "delete pod --all" }
settle: 7m
matrix:
  nodes.publishNotReadyAddresses: [false, true]

expect:
  hazard:
    id: KB-HAZ-4
    rule: KB-9
    cells: { nodes.publishNotReadyAddresses: false }
    shows:
      timeline: [{ event: node_started, after: 40s, never: true }]
  any_of:
    - at: [{ time: end, nodes: { rabbitmq-0: [booting, down] } }]
    - at: [{ time: end, nodes: { rabbitmq-0: running, rabbitmq-1: running, rabbitmq-2: running } }]
  other_damage: any
