name: a1-quorum-power-off-4.2
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }, { name: notes, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
workloads:
  - { name: shop, publish: { protocol: amqp10, address: /queues/orders, settled: false, republish_unconfirmed: true, heartbeat: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 45s } }
  - { name: warehouse, consume: { protocol: amqp10, address: /queues/orders, settled: false, credit: 10, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
  - { name: writer, publish: { protocol: amqp10, address: /queues/notes, settled: false, republish_unconfirmed: true, heartbeat: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 45s } }
  - { name: reader, consume: { protocol: amqp10, address: /queues/notes, settled: true, credit: 100, heartbeat: 5s, via: [rabbit1, rabbit2, rabbit3] } }
chaos:
  - { at: 8s, power_off: rabbit1 }
  - { at: 30s, start: rabbit1 }
settle: 8s
timings: { vm_boot: { median: 21s, p99: 31s } }
