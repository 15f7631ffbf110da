name: u19-back-to-3.13-before-any-flag
description: "One node goes from 3.13 to 4.2 and back before any flag is enabled, then to 4.2 again."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: qq, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: qstore, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: cstore, declare_on: rabbit1 }
workloads:
  - { name: st1, publish: { exchange: "", routing_key: qstore, via: rabbit1, rate: 100/s, messages: 200, start: 500ms, confirms: true } }
  - { name: st2, publish: { exchange: "", routing_key: cstore, via: rabbit1, rate: 100/s, messages: 200, start: 500ms, confirms: true } }
  - { name: qpub, publish: { exchange: "", routing_key: qq, via: [rabbit3, rabbit2, rabbit1], rate: 20/s, start: 1s, stop: 48s, confirms: true } }
  - { name: qcon, consume: { queue: qq, via: [rabbit2, rabbit3, rabbit1], prefetch: 10, ack: manual, processing_time: 5ms, start: 1s } }
chaos:
  - { at: 4s, upgrade: [rabbit1], to: '4.2', give_up: 20s }
  - { at: 11s, upgrade: [rabbit1], to: '3.13', give_up: 20s }
  - { at: 36s, kill: rabbit1 }
  - { at: 37s, start: rabbit1, to: '4.2' }
  - { at: 46s, rabbitmqctl: list_queues name type state messages, on: rabbit1 }
settle: 4s
