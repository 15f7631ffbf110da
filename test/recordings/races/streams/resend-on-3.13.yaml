name: resend-on-3.13
description: A stream's writer freezes and is killed, while the publishing channel also feeds a classic queue.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, arguments: { x-queue-type: stream } }
  - { name: mails, declare_on: rabbit2 }
workloads:
  - { name: shop, publish: { routing_key: [events, mails], via: rabbit2, rate: 40/s, stop: 30s, confirms: true } }
  - { name: audit, consume: { queue: events, via: rabbit2, prefetch: 100, arguments: { x-stream-offset: first } } }
  - { name: mailer, consume: { queue: mails, via: rabbit2 } }
chaos:
  - { at: 10s, freeze: rabbit1 }
  - { at: 11s, kill: rabbit1 }
settle: 15s
