name: t22-dead-letter-leader-killed
description: "At-least-once dead-lettering between quorum queues while the source's leader is killed and restarted."
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - name: qq
    durable: true
    declare_on: rabbit1
    arguments: { x-queue-type: quorum, x-message-ttl: 500, x-overflow: reject-publish, x-dead-letter-exchange: "", x-dead-letter-routing-key: parked, x-dead-letter-strategy: at-least-once }
  - { name: parked, durable: true, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: qq, via: rabbit2, rate: 100/s, start: 1s, stop: 12s, confirms: true } }
  - { name: con1, consume: { queue: parked, via: rabbit3, prefetch: 50, ack: manual, processing_time: 1ms, start: 1s } }
chaos:
  - { at: 6s, kill: rabbit1 }
  - { at: 14s, start: rabbit1 }
settle: 12s
