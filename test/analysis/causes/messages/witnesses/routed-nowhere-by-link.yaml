name: routed-nowhere-by-link
nodes: [mq1]
exchanges: [{ name: out, type: fanout }]
queues: [{ name: jobs }]
parameters:
  - { component: shovel, name: move, value: { src-uri: "amqp://", src-queue: jobs, dest-uri: "amqp://", dest-exchange: out } }
workloads: [{ name: web, publish: { routing_key: jobs, messages: 5, start: 2s, confirms: true } }]
