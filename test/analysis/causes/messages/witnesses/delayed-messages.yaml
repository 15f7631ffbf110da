name: delayed-messages
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3, mq4, mq5]
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: fanout } }]
queues: [{ name: reminders, declare_on: mq3 }]
bindings: [{ source: later, destination: reminders }]
workloads:
  - { name: erased, publish: { exchange: later, via: mq1, messages: 2, confirms: true, headers: { x-delay: 9000 } } }
  - { name: away, publish: { exchange: later, via: mq2, messages: 2, confirms: true, headers: { x-delay: 9000 } } }
  - name: mixed
    publish: { exchange: later, via: mq3, messages: 2, confirms: true, headers: [{ x-delay: 2000 }, { x-delay: 1000 }] }
  - { name: notifier, consume: { queue: reminders, via: mq3 } }
chaos:
  - { at: 4s, wipe_disk: mq1 }
  - { at: 4s, kill: mq2 }
