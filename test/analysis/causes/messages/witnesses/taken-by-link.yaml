name: taken-by-link
nodes: [mq1]
queues: [{ name: jobs }, { name: moved }]
parameters:
  - { component: shovel, name: move, value: { src-uri: "amqp://mq1", src-queue: jobs, dest-uri: "amqp://mq1", dest-queue: moved, ack-mode: no-ack } }
workloads: [{ name: web, publish: { routing_key: jobs, rate: 5000/s, start: 2s, stop: 2.1s, confirms: true } }]
chaos: [{ at: 2.05s, kill: mq1 }, { at: 4s, start: mq1 }]
