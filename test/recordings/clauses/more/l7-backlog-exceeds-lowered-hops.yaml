name: backlog-exceeds-lowered-hops
rabbitmq: "3.13"
nodes:
  a: { cluster: east, config: { cluster_name: east } }
  b: { cluster: middle, config: { cluster_name: middle } }
  c: { cluster: west, config: { cluster_name: west } }
exchanges: [{ name: sales, type: fanout, cluster: [east, middle, west] }]
queues: [{ name: jobs, cluster: west }]
bindings: [{ source: sales, destination: jobs, cluster: west }]
policies: [{ name: fed, pattern: ^sales$, definition: { federation-upstream: origin }, cluster: [middle, west] }]
parameters:
  - { component: federation-upstream, name: origin, cluster: middle, value: { uri: "amqp://a", max-hops: 2 } }
  - { component: federation-upstream, name: origin, cluster: west, value: { uri: "amqp://b", max-hops: 2, resource-cleanup-mode: never } }
workloads:
  - { name: early, publish: { exchange: sales, via: a, rate: 10/s, start: 12s, messages: 10, confirms: true } }
  - { name: far, publish: { exchange: sales, via: a, rate: 10/s, start: 35s, messages: 20, confirms: true } }
  - { name: near, publish: { exchange: sales, via: b, rate: 10/s, start: 35s, messages: 5, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: c } }
chaos:
  - { at: 16s, on: c, rabbitmqctl: clear_parameter federation-upstream origin }
  - at: 40s
    on: c
    rabbitmqctl: set_parameter federation-upstream origin '{"uri":"amqp://b","max-hops":1}'
settle: 20s
