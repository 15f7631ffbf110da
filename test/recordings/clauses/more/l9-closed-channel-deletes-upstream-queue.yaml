name: closed-channel-deletes-upstream-queue
rabbitmq: "3.13"
nodes: { a: { cluster: east, config: { consumer_timeout: 5000 } }, b: { cluster: west }, c: { cluster: west } }
exchanges: [{ name: sales, type: fanout, cluster: [east, west] }]
queues: [{ name: jobs, cluster: west, type: quorum, declare_on: b }]
bindings: [{ source: sales, destination: jobs, cluster: west }]
policies: [{ name: fed, pattern: ^sales$, definition: { federation-upstream: origin }, cluster: west }]
parameters:
  - { component: federation-upstream, name: origin, cluster: west, value: { uri: "amqp://a", prefetch-count: 5 } }
workloads:
  - { name: shop, publish: { exchange: sales, via: a, rate: 10/s, start: 15s, messages: 40, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: b } }
chaos:
  - { at: 5s, kill: c, for: 70s }
settle: 30s
