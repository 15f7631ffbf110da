name: u26-consumers-that-come-while-the-flags-are-enabled
description: "3.13 to 4.2, with consumers subscribing to 20 quorum queues while feature flags are enabled."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: w00, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: w01, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: w02, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: w03, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: w04, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: w05, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: w06, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: w07, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: w08, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: w09, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: w10, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: w11, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: w12, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: w13, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: w14, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: w15, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: w16, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: w17, declare_on: rabbit3, arguments: { x-queue-type: quorum } }
  - { name: w18, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: w19, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
workloads:
  - { name: store, publish: { exchange: "", routing_key: [w00, w01, w02, w03, w04, w05, w06, w07, w08, w09, w10, w11, w12, w13, w14, w15, w16, w17, w18, w19], via: rabbit1, rate: 200/s, messages: 200, start: 500ms, confirms: true } }
  - { name: c00, consume: { queue: w00, via: rabbit2, prefetch: 10, ack: manual, start: 21300ms } }
  - { name: c01, consume: { queue: w01, via: rabbit2, prefetch: 10, ack: manual, start: 21450ms } }
  - { name: c02, consume: { queue: w02, via: rabbit2, prefetch: 10, ack: manual, start: 21600ms } }
  - { name: c03, consume: { queue: w03, via: rabbit2, prefetch: 10, ack: manual, start: 21750ms } }
  - { name: c04, consume: { queue: w04, via: rabbit2, prefetch: 10, ack: manual, start: 21900ms } }
  - { name: c05, consume: { queue: w05, via: rabbit2, prefetch: 10, ack: manual, start: 22050ms } }
  - { name: c06, consume: { queue: w06, via: rabbit2, prefetch: 10, ack: manual, start: 22200ms } }
  - { name: c07, consume: { queue: w07, via: rabbit2, prefetch: 10, ack: manual, start: 22350ms } }
  - { name: c08, consume: { queue: w08, via: rabbit2, prefetch: 10, ack: manual, start: 22500ms } }
  - { name: c09, consume: { queue: w09, via: rabbit2, prefetch: 10, ack: manual, start: 22650ms } }
  - { name: c10, consume: { queue: w10, via: rabbit2, prefetch: 10, ack: manual, start: 22800ms } }
  - { name: c11, consume: { queue: w11, via: rabbit2, prefetch: 10, ack: manual, start: 22950ms } }
  - { name: c12, consume: { queue: w12, via: rabbit2, prefetch: 10, ack: manual, start: 23100ms } }
  - { name: c13, consume: { queue: w13, via: rabbit2, prefetch: 10, ack: manual, start: 23250ms } }
  - { name: c14, consume: { queue: w14, via: rabbit2, prefetch: 10, ack: manual, start: 23400ms } }
  - { name: c15, consume: { queue: w15, via: rabbit2, prefetch: 10, ack: manual, start: 23550ms } }
  - { name: c16, consume: { queue: w16, via: rabbit2, prefetch: 10, ack: manual, start: 23700ms } }
  - { name: c17, consume: { queue: w17, via: rabbit2, prefetch: 10, ack: manual, start: 23850ms } }
  - { name: c18, consume: { queue: w18, via: rabbit2, prefetch: 10, ack: manual, start: 24000ms } }
  - { name: c19, consume: { queue: w19, via: rabbit2, prefetch: 10, ack: manual, start: 24150ms } }
  - { name: after, publish: { exchange: "", routing_key: [w00, w01, w02, w03, w04, w05, w06, w07, w08, w09, w10, w11, w12, w13, w14, w15, w16, w17, w18, w19], via: rabbit1, rate: 40/s, messages: 80, start: 30s, confirms: true } }
chaos:
  - { at: 3s, upgrade: [rabbit1, rabbit2, rabbit3], to: '4.2', pause: 2s, then: enable_feature_flag all }
  - { at: 35s, rabbitmqctl: list_queues name state messages consumers, on: rabbit1 }
  - { at: 37s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 40s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 46s, rabbitmqctl: list_queues name state messages consumers, on: rabbit1 }
settle: 4s
