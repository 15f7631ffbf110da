name: t23-busy-link
description: "1 MB messages fill the distribution buffer of a link whose failure is not yet detected (NET-14)."
nodes: [rabbit1, rabbit2]
net_ticktime: 60s
queues:
  - { name: orders, durable: true, declare_on: rabbit1 }
workloads:
  - name: near
    consume: { queue: orders, via: rabbit1, ack: auto, processing_time: 1ms }
  - name: far
    consume: { queue: orders, via: rabbit2, ack: auto, processing_time: 1ms }
  - name: shop
    publish: { routing_key: orders, via: rabbit1, rate: 20/s, start: 2s, stop: 50s, confirms: true, body: 1MB }


chaos:
  - { at: 10s, partition: [[rabbit1], [rabbit2]], for: 35s }
settle: 30s
expect:
  messages: { confirmed_lost: 0, unconfirmed_lost: 0 }
