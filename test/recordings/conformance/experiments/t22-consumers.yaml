name: t22-consumers
description: "Single active, exclusive and prioritised consumers, round-robin dispatch, prefetch and channel limits."
nodes: [rabbit1, rabbit2]
queues:
  - { name: one-at-a-time, durable: true, arguments: { x-single-active-consumer: true } }
  - { name: mine, durable: true }
  - { name: ranked, durable: true }
  - { name: dealt, durable: true }
  - { name: fair, durable: true }
  - { name: held, durable: true }
  - { name: a, durable: true }
  - { name: b, durable: true }
  - { name: c, durable: true }
  - { name: d, durable: true }
workloads:
  - { name: shop, publish: { routing_key: [one-at-a-time, mine], rate: 20/s, messages: 160, start: 2s, confirms: true } }
  - { name: first, consume: { queue: one-at-a-time, via: rabbit1, prefetch: 5, processing_time: 10ms, start: 500ms, reconnect: 1s } }
  - { name: second, consume: { queue: one-at-a-time, via: rabbit2, prefetch: 5, processing_time: 10ms, start: 1s } }
  - { name: owner, consume: { queue: mine, exclusive: true, start: 500ms, stop: 8s } }
  - { name: intruder, consume: { queue: mine, start: 1s, reconnect: 10s } }
  - { name: calm, publish: { routing_key: ranked, rate: 20/s, messages: 60, start: 2s, confirms: true } }
  - { name: rush, publish: { routing_key: ranked, messages: 200, start: 6s, stop: 7s, confirms: true } }
  - { name: near, consume: { queue: ranked, via: rabbit1, prefetch: 2, processing_time: 20ms, start: 1s, arguments: { x-priority: 10 } } }
  - { name: far, consume: { queue: ranked, via: rabbit2, prefetch: 20, processing_time: 10ms, start: 500ms } }
  - { name: to-dealt, publish: { routing_key: dealt, messages: 60, start: 1s, stop: 2s, confirms: true } }
  - { name: to-fair, publish: { routing_key: fair, messages: 60, start: 1s, stop: 2s, confirms: true } }
  - { name: slow-one, consume: { queue: dealt, processing_time: 200ms, start: 500ms, stop: 9s } }
  - { name: quick-one, consume: { queue: dealt, processing_time: 20ms, start: 700ms, stop: 9s } }
  - { name: slow-of-two, consume: { queue: fair, prefetch: 1, processing_time: 200ms, start: 500ms, stop: 9s } }
  - { name: quick-of-two, consume: { queue: fair, prefetch: 1, processing_time: 20ms, start: 700ms, stop: 9s } }
  - { name: to-held, publish: { routing_key: held, rate: 20/s, messages: 60, start: 1s, confirms: true } }
  - { name: silent, consume: { queue: held, prefetch: 1, ack: never, start: 500ms, reconnect: never } }
  - { name: diligent, consume: { queue: held, prefetch: 1, processing_time: 10ms, start: 700ms } }
  - { name: to-channels, publish: { routing_key: [a, b, c, d], messages: 160, confirms: true } }
  - { name: together, consume: { queue: [a, b], via: rabbit2, global_prefetch: 10, ack: never, start: 1s } }
  - { name: each, consume: { queue: [c, d], via: rabbit2, prefetch: 10, ack: never, start: 1s } }
  - { name: together-too, consume: { queue: [a, b], via: rabbit1, global_prefetch: 5, processing_time: 10ms, start: 3s } }
chaos:
  - { at: 6s, kill_client: first }
  - { at: 7s, kill_client: silent }
settle: 4s
