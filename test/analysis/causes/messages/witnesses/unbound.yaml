name: unbound
nodes: [mq1]
exchanges: [{ name: news, type: fanout }]
queues: [{ name: inbox }]
bindings: [{ source: news, destination: inbox, routing_key: all }]
workloads:
  - { name: web, publish: { exchange: news, routing_key: all, rate: 5/s, stop: 6s, confirms: true } }
  - { name: reader, consume: { queue: inbox } }
chaos: [{ at: 3s, amqp: { queue.unbind: { queue: inbox, exchange: news, routing_key: all } }, via: mq1 }]
