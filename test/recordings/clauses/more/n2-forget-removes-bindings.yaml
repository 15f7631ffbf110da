name: n2-forget-removes-bindings
rabbitmq: "3.13"
nodes: [ash, elm]
exchanges:
  - { name: direct-jobs, type: direct }
  - { name: topic-jobs, type: topic }
queues:
  - { name: scans, declare_on: elm }
  - { name: notes, declare_on: elm }
bindings:
  - { source: direct-jobs, destination: scans, routing_key: job }
  - { source: topic-jobs, destination: notes, routing_key: job }
workloads:
  - { name: scanner, consume: { queue: scans, via: ash, start: 14s, declare: { durable: true } } }
  - { name: reader, consume: { queue: notes, via: ash, start: 14s, declare: { durable: true } } }
  - { name: camera, publish: { exchange: direct-jobs, routing_key: job, via: ash, start: 17s, rate: 10/s, messages: 40, confirms: true } }
  - { name: clerk, publish: { exchange: topic-jobs, routing_key: job, via: ash, start: 17s, rate: 10/s, messages: 30, confirms: true } }
chaos:
  - { at: 2s, kill: elm }
  - { at: 5s, rabbitmqctl: forget_cluster_node rabbit@elm, on: ash }
settle: 20s
