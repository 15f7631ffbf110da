name: promotion-refused
rabbitmq: "3.13"
nodes: [mq1, mq2]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all, ha-promote-on-failure: when-synced } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 14s, confirms: true } }
chaos:
  - { at: 2s, rabbitmqctl: stop_app, on: mq2 }
  - { at: 5s, rabbitmqctl: start_app, on: mq2 }
  - { at: 15s, wipe_disk: mq1 }
