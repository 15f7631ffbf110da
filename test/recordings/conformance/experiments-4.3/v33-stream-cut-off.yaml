name: v33-stream-cut-off
description: "A stream's leader is partitioned for 20 s, with publishers on both sides and consumers at several offsets."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_leader: rabbit2
queues:
  - { name: st, declare_on: rabbit1, arguments: { x-queue-type: stream } }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: st, via: rabbit1, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: pub2, publish: { exchange: "", routing_key: st, via: rabbit2, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: con1, consume: { queue: st, via: rabbit1, prefetch: 50, ack: manual, start: 1s, arguments: { x-stream-offset: first } } }
  - { name: con3, consume: { queue: st, via: rabbit3, prefetch: 50, ack: manual, start: 1s, arguments: { x-stream-offset: first } } }
  - { name: late, consume: { queue: st, via: rabbit2, prefetch: 50, ack: manual, start: 45s, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 20s
