# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-20-killed-while-it-stops
description: >-
  KB-HAZ-20. The node needs 20 s to shut down, but its grace period is 10 s. It is killed during an upgrade to 4.0,
  which converts its classic queue, and the queue comes back empty. With a longer grace period, nothing is lost.

rabbitmq: "3.13"
nodes:
  kind: StatefulSet
  podManagementPolicy: Parallel
  publishNotReadyAddresses: true
  readinessProbe: { tcpSocket: { port: amqp } }
  terminationGracePeriodSeconds: 10
timings: { app_stop: 20s }
queues:
  - { name: orders, declare_on: rabbitmq-2 }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 20/s, stop: 39s, confirms: true } }

chaos:
  - { at: 30s, kubectl: set image statefulset/rabbitmq rabbitmq=rabbitmq:4.0 }
settle: 5m
matrix:
  nodes.terminationGracePeriodSeconds: [10, 600]

expect:
  hazard:
    id: KB-HAZ-20
    rule: KB-23
    cells: { nodes.terminationGracePeriodSeconds: 10 }
    shows:
      messages: { confirmed_lost: { min: 1 } }
  other_damage: any
