name: t20-two-nodes-all-paused
description: "pause_minority with two nodes: each side declares a queue before both pause (PAR-8, PAR-9, CLU-9)."
nodes: [rabbit1, rabbit2]
net_ticktime: 5s
cluster_partition_handling: pause_minority
chaos:
  - { at: 5s, cut: [rabbit1, rabbit2], for: 15s }
  - { at: 7s, amqp: { queue.declare: { queue: a, durable: true } }, via: rabbit1 }
  - { at: 7s, amqp: { queue.declare: { queue: b, durable: true } }, via: rabbit2 }
  - { at: 36s, amqp: { queue.declare: { queue: a, passive: true } }, via: rabbit1 }
  - { at: 36s, amqp: { queue.declare: { queue: b, passive: true } }, via: rabbit2 }
settle: 3s
