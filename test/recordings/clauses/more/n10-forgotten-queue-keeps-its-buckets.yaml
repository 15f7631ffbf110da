name: forgotten-queue-keeps-its-buckets
rabbitmq: "4.2"
nodes: [a, b, c]
exchanges: [{ name: jobs, type: x-consistent-hash }]
queues: [{ name: one, declare_on: a }, { name: two, declare_on: c }]
bindings: [{ source: jobs, destination: one, routing_key: "1" }, { source: jobs, destination: two, routing_key: "1" }]
workloads:
  - { name: shop, publish: { exchange: jobs, routing_key: [k1, k2, k3, k4, k5, k6, k7, k8, k9, k10], via: a, rate: 10/s, start: 25s, messages: 40, stop: 31s, confirms: true } }
  - { name: worker, consume: { queue: one, via: a } }
chaos:
  - { at: 1s, kill: c }
  - { at: 5s, rabbitmqctl: forget_cluster_node rabbit@c, on: a }
settle: 3s
