name: forced-boot-without-holder
rabbitmq: "3.13"
nodes: [mq1, mq2]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq2, rate: 5/s, stop: 5s, start: 3s, confirms: true } }
chaos:
  - { at: 1s, rabbitmqctl: stop, on: mq1 }
  - { at: 6s, rabbitmqctl: stop, on: mq2 }
  - { at: 10s, rabbitmqctl: force_boot, on: mq1 }
  - { at: 12s, start: mq1 }
