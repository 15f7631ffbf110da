# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-53-restart-stops-a-stream
description: >-
  HAZ4-Q-53. One of two replicas is away for a minute, and the stream confirms nothing. An operator restarts the stream
  instead of the node. The writer stops and waits for the other replica. After 30 s the command is sent a second time,
  and from then on the writer counts for no election. The stream stands still for good, even when both nodes are back.
  With three replicas there is a majority all the time.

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
