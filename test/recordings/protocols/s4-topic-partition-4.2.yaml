name: s4-topic-partition-4.2
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
workloads:
  - { name: shop, publish: { protocol: stomp, destination: /topic/prices, receipts: true, republish_unconfirmed: true, heartbeat: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 50s } }
  - { name: display, consume: { protocol: stomp, destination: /topic/prices, ack: client-individual, prefetch: 10, heartbeat: 5s, via: [rabbit1, rabbit2, rabbit3] } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 25s }
settle: 8s
