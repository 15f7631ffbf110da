# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-55-deleted-replica-votes
description: >-
  HAZ4-Q-55. The machine of one of two replicas fails, and an operator deletes that replica, so that the other continues
  alone. The deletion has to wait until the node is back, and before that the stream is restarted. The restart brings
  the replica back: it copies and votes, but no confirm waits for it. Then the writer is cut off, and the replica alone
  makes itself the next writer. The messages that the first writer has confirmed meanwhile are lost. With three replicas
  a second replica has all messages. Otherwise delete the replica once more if `rabbitmq-streams stream_status` still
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
