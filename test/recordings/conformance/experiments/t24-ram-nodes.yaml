name: t24-ram-nodes
description: "Two RAM nodes and a disc node stop and start in an unfavourable order."
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: meanwhile, publish: { routing_key: late, via: rabbit2, rate: 20/s, messages: 10, start: 85s, confirms: true } }
chaos:
  - { at: 1s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 10s, rabbitmqctl: reset, on: rabbit2 }
  - { at: 18s, rabbitmqctl: join_cluster --ram rabbit1, on: rabbit2 }
  - { at: 26s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 36s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 44s, rabbitmqctl: reset, on: rabbit3 }
  - { at: 52s, rabbitmqctl: join_cluster --ram rabbit1, on: rabbit3 }
  - { at: 60s, rabbitmqctl: start_app, on: rabbit3 }
  - { at: 70s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 80s, amqp: { queue.declare: { queue: late, durable: true } }, via: rabbit2 }
  - { at: 90s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 100s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 112s, start: rabbit2 }
  - { at: 135s, start: rabbit1 }
  - { at: 155s, start: [rabbit2, rabbit3] }
  - { at: 180s, amqp: { queue.declare: { queue: late, passive: true } }, via: rabbit2 }
settle: 10s
