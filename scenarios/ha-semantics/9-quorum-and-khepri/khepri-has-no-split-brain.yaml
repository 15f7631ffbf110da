# yaml-language-server: $schema=../../scenario.schema.json
name: khepri-has-no-split-brain
description: >-
  With Khepri, only the majority can declare a queue, while the minority still serves its classic queues and
  catches up without pausing or restarting, whatever the strategy.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
queues:
  - { name: orders, declare_on: rabbit2 }
  - { name: local, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, messages: 10, start: 20s, confirms: true } }
  - { name: branch, publish: { routing_key: local, via: rabbit1, messages: 10, start: 20s, confirms: true } }
chaos:
  - { at: 4s, partition: [rabbit1], for: 40s }
  - { at: 20s, amqp: { queue.declare: { queue: invoices, durable: true } }, via: rabbit1 }
  - { at: 20s, amqp: { queue.declare: { queue: refunds, durable: true } }, via: rabbit2 }
  - { at: 64s, amqp: { queue.bind: { queue: refunds, exchange: amq.fanout } }, via: rabbit1 }
timings: { answer: 15s }    # how long these clients wait
settle: 5s
expect:
  messages: { confirmed: 20 }
  outage: "< 5s"
  ends: healthy
  timeline:
    - { event: amqp_reply, node: rabbit1, method: queue.declare, fails: true }
    - { event: amqp_reply, node: rabbit2, code: 200 }
    - { event: amqp_reply, node: rabbit1, method: queue.bind, code: 200 }
    - { event: node_paused, never: true }
