name: command-ends-with-its-node
rabbitmq: "4.2"
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }]
proxies:
  - { name: lb, servers: [mq2, mq1], balance: first, check: port 15672 inter 1s rise 2 fall 2 }
workloads:
  - { name: shop, publish: { routing_key: jobs, via: lb, rate: 1/s, stop: 35s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
chaos:
  - { at: 2s, rabbitmqctl: await_online_nodes 3, on: mq2 }
  - { at: 12s, rabbitmq-upgrade: drain, on: mq2 }
  - { at: 30s, kill: mq2 }
settle: 8s
