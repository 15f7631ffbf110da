name: t22-grow-and-shrink
description: "Quorum queue members are added, deleted, grown and shrunk under load."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 15s
queues:
  - { name: qq, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: qq2, durable: true, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: shop, publish: { routing_key: [qq, qq2], via: rabbit2, rate: 20/s, messages: 500, start: 1s, confirms: true } }
  - { name: stock, consume: { queue: qq, via: rabbit2, prefetch: 20 } }
chaos:
  - { at: 3s, rabbitmq-queues: check_if_node_is_quorum_critical, on: rabbit2 }
  - { at: 6s, rabbitmq-queues: delete_member qq rabbit3, on: rabbit1 }
  - { at: 10s, rabbitmq-queues: check_if_node_is_quorum_critical, on: rabbit2 }
  - { at: 14s, rabbitmq-queues: add_member qq rabbit3, on: rabbit1 }
  - { at: 18s, rabbitmq-queues: shrink rabbit3, on: rabbit1 }
  - { at: 23s, rabbitmq-queues: grow rabbit3 all, on: rabbit1 }
settle: 5s
