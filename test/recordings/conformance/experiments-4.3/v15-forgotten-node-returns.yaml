name: v15-forgotten-node-returns
description: "A killed node is forgotten, then restarted with its old data."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cq3, declare_on: rabbit3 }
workloads:
  - { name: fill3, publish: { exchange: "", routing_key: cq3, via: rabbit3, rate: 50/s, messages: 50, start: 200ms, confirms: true } }
  - { name: pub, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 20/s, start: 1s, stop: 45s, confirms: true } }
chaos:
  - { at: 5s, kill: rabbit3 }
  - { at: 8s, rabbitmqctl: "forget_cluster_node rabbit3", on: rabbit1 }
  - { at: 16s, amqp: { queue.declare: { queue: cq3, passive: true } }, via: rabbit2 }
  - { at: 18s, start: rabbit3 }
settle: 20s
