# yaml-language-server: $schema=../scenario.schema.json
name: KB-HAZ-08-terminating-for-a-week
description: >-
  KB-HAZ-8. The worker node of pod 0 is down when pod 2 is deleted. The operator's preStop hook waits for up to a week
  until pod 2 is no longer quorum-critical. Without the hook, the pod stops and the cluster loses quorum.

rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  operator: "2.21"
  preStop: "rabbitmq-upgrade await_online_quorum_plus_one -t 604800; rabbitmq-upgrade drain"
queues:
  - { name: orders, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }

chaos:
  - { at: 30s, power_off: machine-0 }
  - { at: 60s, kubectl: "delete pod rabbitmq-2" }
settle: 7m
matrix:
  nodes.preStop: ["rabbitmq-upgrade await_online_quorum_plus_one -t 604800; rabbitmq-upgrade drain", "sleep 5"]

expect:
  hazard:
    id: KB-HAZ-8
    rule: KB-23
    cells: { nodes.preStop: "rabbitmq-upgrade await_online_quorum_plus_one -t 604800; rabbitmq-upgrade drain" }
    shows:
      timeline: [{ event: pod_state, node: rabbitmq-2, state: gone, never: true }]
  other_damage: any
