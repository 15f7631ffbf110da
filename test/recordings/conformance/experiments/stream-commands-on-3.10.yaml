name: stream-commands-on-3.10
description: One of a stream's three nodes is down. The quorum check, delete_replica for that node, and restart_stream.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }
workloads:
  - { name: shop, publish: { routing_key: events, via: rabbit1, rate: 5/s, stop: 30s, confirms: true } }
  - { name: audit, consume: { queue: events, via: rabbit1, prefetch: 100, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 3s, kill: rabbit3 }
  - { at: 8s, rabbitmq-queues: check_if_node_is_quorum_critical, on: rabbit2 }
  - { at: 15s, rabbitmq-streams: delete_replica events rabbit@rabbit3, on: rabbit1 }
  - { at: 22s, rabbitmq-streams: restart_stream events, on: rabbit1 }
settle: 3s
