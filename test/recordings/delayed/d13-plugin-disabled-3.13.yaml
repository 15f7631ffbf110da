name: d13-plugin-disabled-3.13
description: The plugin is disabled on the holder before its messages are due, and enabled again.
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
    publish: { exchange: later, routing_key: due, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, stop: 10s, confirms: true, headers: { x-delay: 40000 } }
  - name: notifier
    consume: { queue: reminders, via: [rabbit3, rabbit2], prefetch: 10 }
chaos:
  - { at: 14s, rabbitmq-plugins: disable rabbitmq_delayed_message_exchange, on: rabbit1 }
  - { at: 30s, rabbitmq-plugins: enable rabbitmq_delayed_message_exchange, on: rabbit1 }
settle: 35s
