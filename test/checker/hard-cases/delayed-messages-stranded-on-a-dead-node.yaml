name: delayed-messages-stranded-on-a-dead-node
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: fanout } }]
queues: [{ name: reminders, declare_on: mq3 }]
bindings: [{ source: later, destination: reminders }]
workloads:
  - { name: planner, publish: { exchange: later, via: mq1, rate: 2/s, stop: 3s, confirms: true, headers: { x-delay: 9000 } } }
  - { name: notifier, consume: { queue: reminders, via: mq3 } }
chaos:
  - { at: 6s, kill: mq1 }
