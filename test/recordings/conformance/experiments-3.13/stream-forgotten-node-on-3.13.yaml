name: stream-forgotten-node-on-3.13
description: >-
  A dead node is forgotten on Mnesia, and then a second replica is deleted. The stream only goes on if the dead node no
  longer counts as a member. One consumer reads from the replica that is deleted.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }
workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 5/s, stop: 45s, confirms: true } }
  - { name: audit, consume: { queue: events, via: rabbit1, prefetch: 100, arguments: { x-stream-offset: first } } }
  - { name: mirror, consume: { queue: events, via: rabbit2, prefetch: 100, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 3s, kill: rabbit3 }
  - { at: 6s, rabbitmqctl: forget_cluster_node rabbit@rabbit3, on: rabbit1 }
  - { at: 18s, rabbitmq-streams: stream_status events, on: rabbit1 }
  - { at: 25s, rabbitmq-streams: delete_replica events rabbit@rabbit2, on: rabbit1 }
settle: 3s
