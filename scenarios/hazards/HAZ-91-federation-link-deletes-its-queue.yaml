# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-91-federation-link-deletes-its-queue
description: >-
  HAZ-91. The downstream node of a federated exchange is restarted. As its link stops, it deletes its upstream queue
  (BRK-54), so the upstream confirms messages that it routes nowhere until the link is back. With
  `resource-cleanup-mode: never`, they wait in that queue.

rabbitmq: "4.2"
nodes: { plant1: { cluster: plant }, office1: { cluster: office } }
exchanges: [{ name: meters, type: topic, cluster: [plant, office] }]
queues: [{ name: readings, cluster: office }]
bindings: [{ source: meters, destination: readings, routing_key: "#", cluster: office }]
policies:
  - { name: federate, pattern: ^meters$, apply-to: exchanges, definition: { federation-upstream: plant }, cluster: office }
parameters:
  - { component: federation-upstream, name: plant, cluster: office, value: { uri: "amqp://plant1" } }

workloads:
  - { name: meter, publish: { exchange: meters, routing_key: power, via: plant1, rate: 2/s, start: 1s, stop: 25s, confirms: true } }
  - { name: billing, consume: { queue: readings, via: office1, prefetch: 10 } }

chaos:
  - { at: 5200ms, rabbitmqctl: stop_app, on: office1 }
  - { at: 12s, rabbitmqctl: start_app, on: office1 }
matrix:
  parameters.plant.value.resource-cleanup-mode: [default, never]

expect:
  hazard:
    id: HAZ-91
    outcome: lost
    cells: { parameters.plant.value.resource-cleanup-mode: default }
  other_damage: any
