name: k5-same-value-restarts-nothing
rabbitmq: "3.13"
nodes: [ash]
queues: [{ name: outbox }, { name: inbox }]
workloads:
  - { name: camera, publish: { routing_key: outbox, rate: 20/s, messages: 40, confirms: true } }
  - { name: archive, consume: { queue: inbox, stop: 30s } }
chaos:
  - { at: 3s, rabbitmqctl: suspend_listeners }
  - at: 9s
    rabbitmqctl: >-
      set_parameter shovel mover '{"src-uri":"amqp://","src-queue":"outbox","dest-uri":"amqp://ash","dest-queue":"inbox","src-delete-after":"queue-length"}'
  - { at: 15s, rabbitmqctl: resume_listeners }
  - at: 21s
    rabbitmqctl: >-
      set_parameter shovel mover '{"src-uri":"amqp://","src-queue":"outbox","dest-uri":"amqp://ash","dest-queue":"inbox","src-delete-after":"queue-length"}'
settle: 2s
