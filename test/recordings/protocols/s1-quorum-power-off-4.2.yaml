name: s1-quorum-power-off-4.2
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }, { name: notes, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
workloads:
  - { name: shop, publish: { protocol: stomp, destination: /amq/queue/orders, receipts: true, republish_unconfirmed: true, heartbeat: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 45s } }
  - { name: warehouse, consume: { protocol: stomp, destination: /amq/queue/orders, ack: client-individual, prefetch: 10, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
  - { name: hasty, publish: { protocol: stomp, destination: /amq/queue/notes, receipts: false, heartbeat: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 45s } }
  - { name: reader, consume: { protocol: stomp, destination: /amq/queue/notes, ack: client-individual, prefetch: 10, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
chaos:
  - { at: 8s, power_off: rabbit1 }
  - { at: 30s, start: rabbit1 }
settle: 8s
timings: { vm_boot: { median: 15s, p99: 18s } }
