name: k6-blocked-shovel-is-slow-to-change
rabbitmq: "4.2"
nodes: { ash: { cluster: north }, elm: { cluster: south } }
queues: [{ name: outbox, declare_on: ash }, { name: spare, declare_on: ash }, { name: inbox, declare_on: elm }]
parameters:
  - { component: shovel, name: mover, cluster: north, value: { src-uri: "amqp://", src-queue: outbox, dest-uri: "amqp://elm", dest-queue: inbox } }
workloads:
  - { name: camera, publish: { routing_key: outbox, via: ash, rate: 10/s, messages: 40, confirms: true, start: 8s } }
  - { name: archive, consume: { queue: spare, via: ash, stop: 40s } }
chaos:
  - { at: 2s, rabbitmqctl: set_disk_free_limit 9000GB, on: elm }
  - at: 13s
    on: ash
    rabbitmqctl: >-
      set_parameter shovel mover '{"src-uri":"amqp://","src-queue":"outbox","dest-uri":"amqp://","dest-queue":"spare"}'
  - { at: 42s, rabbitmqctl: set_disk_free_limit 10MB, on: elm }
settle: 8s
