name: too-large-for-link
rabbitmq: "4.4.1"
nodes: { east1: { cluster: east }, west1: { cluster: west, config: { max_message_size: 4096 } } }
links: [{ between: [east1, west1], latency: 20ms }]
queues: [{ name: photos, cluster: [east, west] }]
parameters:
  - { component: shovel, name: ship, value: { src-uri: "amqp://", src-queue: photos, dest-uri: "amqp://west1", dest-queue: photos } }
workloads:
  - { name: studio, publish: { routing_key: photos, via: east1, rate: 100/s, messages: 3, body: 5kB, confirms: true } }
  - { name: kiosk, publish: { routing_key: photos, via: east1, rate: 100/s, messages: 10, confirms: true } }
  - { name: album, consume: { queue: photos, via: west1 } }
