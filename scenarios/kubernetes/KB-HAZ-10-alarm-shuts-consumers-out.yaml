# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-10-alarm-shuts-consumers-out
description: >-
  KB-HAZ-10. All nodes raise memory alarms while the consumers are disconnected. The chart's readiness probe checks for
  alarms, so when the consumers come back, the Service has no ready pods to route them to.

rabbitmq: "3.13"
nodes:
  kind: StatefulSet
  chart: "16.0"
  readinessProbe: { httpGet: { path: /api/health/checks/local-alarms, port: 15672 }, periodSeconds: 30 }
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }
  - { name: desk, consume: { queue: orders, start: 4m } }

chaos:
  - { at: 30s, fill_memory: [rabbitmq-0, rabbitmq-1, rabbitmq-2] }
settle: 5m
matrix:
  nodes.readinessProbe: [{ httpGet: { path: /api/health/checks/local-alarms, port: 15672 }, periodSeconds: 30 }, { tcpSocket: { port: amqp }, periodSeconds: 30 }]

expect:
  hazard:
    id: KB-HAZ-10
    rule: KB-20
    cells: { nodes.readinessProbe: { httpGet: { path: /api/health/checks/local-alarms, port: 15672 }, periodSeconds: 30 } }
    shows:
      messages: { delivered: 0 }
  other_damage: any
