name: k3-minority-ends-links
rabbitmq: "4.2"
nodes: [ash, elm]
queues: [{ name: outbox, declare_on: ash }, { name: inbox, declare_on: ash }]
parameters:
  - { component: shovel, name: mover, value: { src-uri: "amqp://", src-queue: outbox, dest-uri: "amqp://", dest-queue: inbox } }
workloads:
  - { name: camera, publish: { routing_key: outbox, via: ash, rate: 5/s, messages: 260, confirms: true } }
  - { name: archive, consume: { queue: inbox, via: ash, stop: 56s } }
chaos:
  - { at: 3s, kill: elm }
  - { at: 38s, start: elm }
settle: 2s
