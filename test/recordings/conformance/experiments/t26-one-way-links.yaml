name: t26-one-way-links
description: A link is throttled, and later loses packets, first against the flow of large messages and then with it.
nodes: [rabbit1, rabbit2]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: throttle_against, publish: { routing_key: orders, via: rabbit2, rate: 10/s, body: 10kB, start: 1s, stop: 7s, confirms: true } }
  - { name: throttle_along, publish: { routing_key: orders, via: rabbit2, rate: 10/s, body: 10kB, start: 9s, stop: 15s, confirms: true } }
  - { name: loss_against, publish: { routing_key: orders, via: rabbit2, rate: 10/s, body: 10kB, start: 23s, stop: 29s, confirms: true } }
  - { name: loss_along, publish: { routing_key: orders, via: rabbit2, rate: 10/s, body: 10kB, start: 33s, stop: 39s, confirms: true } }
chaos:
  - { at: 1s, throttle: { from: rabbit1, to: rabbit2, bandwidth: 400kbit }, for: 7s }
  - { at: 9s, throttle: { from: rabbit2, to: rabbit1, bandwidth: 400kbit }, for: 13s }
  - { at: 23s, drop: { from: rabbit1, to: rabbit2, loss: 20% }, for: 7s }
  - { at: 33s, drop: { from: rabbit2, to: rabbit1, loss: 20% }, for: 7s }
settle: 4s
