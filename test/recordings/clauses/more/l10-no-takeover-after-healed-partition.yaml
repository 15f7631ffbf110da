name: no-takeover-after-healed-partition
rabbitmq: "4.2"
nodes: [a, b, c]
net_ticktime: 4s
queues: [{ name: outbox, type: quorum }, { name: parcels, type: quorum }]
parameters:
  - { component: shovel, name: move, value: { src-uri: "amqp://", src-queue: outbox, dest-uri: "amqp://", dest-queue: parcels } }
workloads:
  - { name: shop, publish: { routing_key: outbox, via: b, rate: 10/s, start: 45s, messages: 20, stop: 50s, confirms: true } }
  - { name: worker, consume: { queue: parcels, via: b } }
chaos:
  - { at: 2s, partition: [c], for: 10s }
  - { at: 35s, kill: a }
settle: 10s
