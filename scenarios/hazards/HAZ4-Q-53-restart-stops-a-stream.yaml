# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-53-restart-stops-a-stream
description: >-
  HAZ4-Q-53. One of a stream's two replicas is down for a minute, so nothing is confirmed, and an operator restarts the
  stream instead of the node. The writer stops and waits for the other replica. After 30 s the command is retried, and
  from then on the writer no longer counts in elections. The stream never recovers, even with both nodes back. With
  three replicas, it never loses quorum.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream, x-initial-cluster-size: 2 } }

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 20/s, stop: 120s, confirms: true } }

chaos:
  - { at: 10s, kill: rabbit2 }
  - { at: 15s, rabbitmq-streams: restart_stream events, on: rabbit1 }
  - { at: 70s, start: rabbit2 }
settle: 30s
matrix:
  queues.events.arguments.x-initial-cluster-size: [2, 3]

expect:
  hazard: { id: HAZ4-Q-53, outcome: stuck, cells: { queues.events.arguments.x-initial-cluster-size: 2 } }
  other_damage: any
