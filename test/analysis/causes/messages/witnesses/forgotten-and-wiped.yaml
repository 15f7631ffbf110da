name: forgotten-and-wiped
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, declare_on: mq2 }]
workloads: [{ name: web, publish: { routing_key: jobs, via: mq1, messages: 5, confirms: true } }]
chaos:
  - { at: 2s, rabbitmqctl: stop_app, on: mq2 }
  - { at: 5s, rabbitmqctl: forget_cluster_node rabbit@mq2, on: mq1 }
settle: 15s
