name: n4-one-queue-holds-the-channel
rabbitmq: "3.13"
nodes: [ash, elm]
exchanges: [{ name: events, type: fanout }]
queues:
  - { name: billing, type: quorum, declare_on: ash, arguments: { x-quorum-initial-group-size: 1 } }
  - { name: mailing, type: quorum, declare_on: ash }
bindings:
  - { source: events, destination: billing }
  - { source: events, destination: mailing }
workloads:
  - { name: shop, publish: { exchange: events, via: ash, start: 4s, rate: 10/s, messages: 60, confirms: true } }
  - { name: biller, consume: { queue: billing, via: ash, stop: 14s } }
chaos:
  - { at: 1s, kill: elm }
  - { at: 15s, start: elm }
settle: 25s
