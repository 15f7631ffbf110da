# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-24-cleanup-removes-a-restarting-pod
description: >-
  KB-HAZ-24. A pod needs 15 s to boot, and node cleanup looks every 10 s. The other pods remove it from the cluster
  together with its classic queue, and it cannot rejoin. If the cleanup only logs a warning, nothing is lost.

rabbitmq: "4.2"
nodes: { kind: StatefulSet, podManagementPolicy: Parallel, publishNotReadyAddresses: true }
config:
  cluster_formation.node_cleanup.interval: 10
  cluster_formation.node_cleanup.only_log_warning: false
timings: { vm_boot: 15s }
queues:
  - { name: orders, declare_on: rabbitmq-2 }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, stop: 9s, confirms: true } }

chaos:
  - { at: 10s, kubectl: delete pod rabbitmq-2 }
settle: 2m
matrix:
  config.cluster_formation.node_cleanup.only_log_warning: [false, true]

expect:
  hazard:
    id: KB-HAZ-24
    rule: CLU-39
    cells: { config.cluster_formation.node_cleanup.only_log_warning: false }
    shows:
      messages: { confirmed_lost: { min: 1 } }
  other_damage: any
