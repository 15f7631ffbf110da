name: d14-queue-deleted-4.2
description: The queue is deleted, and declared and bound again, while messages become due.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
exchanges:
  - { name: later, type: x-delayed-message, arguments: { x-delayed-type: direct } }
queues:
  - { name: reminders, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
bindings:
  - { source: later, destination: reminders, routing_key: due }
workloads:
  - name: planner
    publish: { exchange: later, routing_key: due, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, stop: 30s, confirms: true, headers: { x-delay: 15000 } }
  - name: notifier
    consume: { queue: reminders, via: [rabbit3, rabbit2], prefetch: 10 }
chaos:
  - { at: 22s, amqp: { queue.delete: { queue: reminders } }, via: rabbit2 }
  - { at: 30s, amqp: { queue.declare: { queue: reminders, durable: true, arguments: { x-queue-type: quorum } } }, via: rabbit2 }
  - { at: 33s, amqp: { queue.bind: { queue: reminders, exchange: later, routing_key: due } }, via: rabbit2 }
settle: 25s
