name: l8-source-closes-self-deleting-shovel
rabbitmq: "3.13"
nodes: { ash: { cluster: north }, elm: { cluster: south } }
queues: [{ name: outbox, declare_on: ash }, { name: inbox, declare_on: elm }]
parameters:
  - { component: shovel, name: mover, cluster: south, value: { src-uri: "amqp://ash", src-queue: outbox, dest-uri: "amqp://", dest-queue: inbox, src-delete-after: 100 } }
workloads:
  - { name: camera, publish: { routing_key: outbox, via: ash, rate: 10/s, messages: 40, confirms: true, start: 10s } }
  - { name: archive, consume: { queue: inbox, via: elm, stop: 20s } }
chaos:
  - { at: 4s, rabbitmqctl: close_all_connections maintenance, on: ash }
