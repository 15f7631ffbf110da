name: full-queue
description: A full queue refuses the messages of publishers of both versions.
rabbitmq: "4.2"
nodes: [rabbit1]
queues: [{ name: q, arguments: { x-max-length: 2, x-overflow: reject-publish } }]
bindings: [{ source: amq.topic, destination: q, routing_key: a }]
workloads:
  - { name: mqtt, publish: { protocol: mqtt, topic: a, via: [rabbit1], rate: 5/s, messages: 10, start: 1s } }
  - { name: mqtt5, publish: { protocol: mqtt5, topic: a, via: [rabbit1], rate: 5/s, messages: 10, start: 1s } }
settle: 5s
