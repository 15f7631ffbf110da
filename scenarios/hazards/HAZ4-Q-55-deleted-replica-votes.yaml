# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-55-deleted-replica-votes
description: >-
  HAZ4-Q-55. The host of one of a stream's two replicas fails, and an operator deletes that replica so that the
  other can continue. The deletion waits for the node to return, and the stream is restarted in the meantime. That
  revives the replica: it replicates and votes, but confirms do not wait for it. When the writer is partitioned, the
  replica elects itself, and the messages that the first writer confirmed in the meantime are lost. With three
  replicas, another one has them all. Otherwise, delete the replica again if `rabbitmq-streams stream_status` still
  lists it.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 20s
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream, x-initial-cluster-size: 2 } }

workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 20/s, stop: 90s, confirms: true, republish_unconfirmed: true, watchdog: 10s } }

chaos:
  - { at: 10s, kill: rabbit2 }
  - { at: 15s, rabbitmq-streams: delete_replica events rabbit@rabbit2, on: rabbit1 }
  - { at: 20s, rabbitmq-streams: restart_stream events, on: rabbit1 }
  - { at: 30s, start: rabbit2 }
  - { at: 50s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 40s }
settle: 30s
matrix:
  queues.events.arguments.x-initial-cluster-size: [2, 3]

expect:
  hazard: { id: HAZ4-Q-55, outcome: lost, cells: { queues.events.arguments.x-initial-cluster-size: 2 } }
  other_damage: any
