name: a3-classic-kill-3.13
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { protocol: amqp10, address: /amq/queue/orders, settled: false, republish_unconfirmed: true, heartbeat: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 60s } }
  - { name: warehouse, consume: { protocol: amqp10, address: /amq/queue/orders, settled: false, credit: 10, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 15s, start: rabbit1 }
settle: 8s
timings: { vm_boot: { median: 19s, p99: 29s } }
