name: d12-leader-killed-4.2
description: The quorum queue's leader is killed while messages become due on another node.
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
  - { at: 25s, kill: rabbit2 }
settle: 25s
