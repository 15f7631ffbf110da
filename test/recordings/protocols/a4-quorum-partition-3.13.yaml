name: a4-quorum-partition-3.13
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
cluster_partition_handling: pause_minority
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }, { name: notes, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
workloads:
  - { name: shop, publish: { protocol: amqp10, address: /amq/queue/orders, settled: false, republish_unconfirmed: true, heartbeat: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 60s } }
  - { name: warehouse, consume: { protocol: amqp10, address: /amq/queue/orders, settled: false, credit: 10, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
  - { name: writer, publish: { protocol: amqp10, address: /amq/queue/notes, settled: false, republish_unconfirmed: true, heartbeat: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 60s } }
  - { name: reader, consume: { protocol: amqp10, address: /amq/queue/notes, settled: false, credit: 10, heartbeat: 5s, via: [rabbit1, rabbit2, rabbit3] } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 40s }
settle: 8s
