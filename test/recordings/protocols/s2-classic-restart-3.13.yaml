name: s2-classic-restart-3.13
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { protocol: stomp, destination: /amq/queue/orders, receipts: true, republish_unconfirmed: true, heartbeat: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 45s } }
  - { name: warehouse, consume: { protocol: stomp, destination: /amq/queue/orders, ack: client-individual, prefetch: 10, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
chaos:
  - { at: 7s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 22s, start: rabbit1 }
settle: 8s
timings: { vm_boot: { median: 18s, p99: 22s } }
