name: d15-majority-killed-3.13
description: The quorum queue loses its majority while messages become due on the remaining node.
rabbitmq: "3.13"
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
    publish: { exchange: later, routing_key: due, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, stop: 20s, confirms: true, headers: { x-delay: 15000 } }
  - name: notifier
    consume: { queue: reminders, via: [rabbit3, rabbit2], prefetch: 10 }
chaos:
  - { at: 22s, kill: [rabbit2, rabbit3] }
  - { at: 40s, start: [rabbit2, rabbit3] }
settle: 45s
