name: remote-member
rabbitmq: 4.2.5
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues:
  - { name: lone, type: quorum, declare_on: rabbit1, arguments: { x-quorum-initial-group-size: 1 } }
  - { name: plain, type: classic, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: lone, confirms: true, via: [rabbit1], rate: 40/s, start: 1s, stop: 45s } }
  - { name: warehouse, consume: { protocol: amqp10, address: /queues/lone, credit: 1000, via: [rabbit2] } }
  - { name: writer, publish: { routing_key: plain, confirms: true, via: [rabbit1], rate: 40/s, start: 1s, stop: 45s } }
  - { name: reader, consume: { protocol: amqp10, address: /queues/plain, settled: true, credit: 1000, via: [rabbit2] } }
chaos:
  - { at: 3010ms, partition: [[rabbit2], [rabbit1, rabbit3]], for: 25s }
settle: 5s
