name: v35-consumers-come-and-go
description: "Single active consumers and consumer priorities across a lost connection and a killed node."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_leader: rabbit1
queues:
  - { name: qs, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-single-active-consumer: true } }
  - { name: cs, declare_on: rabbit1, arguments: { x-single-active-consumer: true } }
  - { name: qp, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: qspub, publish: { exchange: "", routing_key: qs, via: rabbit1, rate: 10/s, start: 3s, stop: 40s, confirms: true } }
  - { name: cspub, publish: { exchange: "", routing_key: cs, via: rabbit1, rate: 10/s, start: 3s, stop: 40s, confirms: true } }
  - { name: qppub, publish: { exchange: "", routing_key: qp, via: rabbit1, rate: 10/s, start: 3s, stop: 40s, confirms: true } }
  - { name: qs1, consume: { queue: qs, via: rabbit1, prefetch: 5, ack: manual, processing_time: 200ms, start: 1s, reconnect: 4s } }
  - { name: qs2, consume: { queue: qs, via: rabbit2, prefetch: 5, ack: manual, processing_time: 200ms, start: 1500ms, reconnect: 4s } }
  - { name: qs3, consume: { queue: qs, via: rabbit3, prefetch: 5, ack: manual, processing_time: 20ms, start: 2s, reconnect: 4s } }
  - { name: cs1, consume: { queue: cs, via: rabbit1, prefetch: 5, ack: manual, processing_time: 200ms, start: 1s, reconnect: 4s } }
  - { name: cs2, consume: { queue: cs, via: rabbit2, prefetch: 5, ack: manual, processing_time: 200ms, start: 1500ms, reconnect: 4s } }
  - { name: cs3, consume: { queue: cs, via: rabbit3, prefetch: 5, ack: manual, processing_time: 20ms, start: 2s, reconnect: 4s } }
  - { name: high, consume: { queue: qp, via: rabbit2, prefetch: 2, ack: manual, processing_time: 20ms, start: 1s, arguments: { x-priority: 10 }, reconnect: 4s } }
  - { name: low, consume: { queue: qp, via: rabbit3, prefetch: 2, ack: manual, processing_time: 20ms, start: 1s } }
chaos:
  - { at: 10s, kill_client: [qs1, cs1] }
  - { at: 20s, kill: rabbit2 }
  - { at: 28s, start: rabbit2 }
settle: 70s
