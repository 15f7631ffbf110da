name: d11-holder-frozen-4.2
description: The holder is frozen while its messages become due, and the others give it up.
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
    publish: { exchange: later, routing_key: due, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, stop: 14s, confirms: true, headers: { x-delay: 15000 } }
  - name: notifier
    consume: { queue: reminders, via: [rabbit3, rabbit2], prefetch: 10 }
chaos:
  - { at: 18s, freeze: rabbit1, for: 20s }
settle: 25s
