name: stored-twice-after-resend
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
links: [{ between: [rabbit1, rabbit2], latency: 100ms }]
queues:
  - { name: other, declare_on: rabbit3, type: stream }
  - { name: events, declare_on: rabbit1, type: stream }
  - { name: mails, declare_on: rabbit2 }
workloads:
  - { name: shop, publish: { routing_key: [events, mails], via: rabbit2, rate: 40/s, start: 2s, stop: 15s, confirms: true } }
  - { name: audit, consume: { queue: events, via: rabbit3, prefetch: 100, arguments: { x-stream-offset: first } } }
chaos:
  - { at: 5s, kill: rabbit1 }
settle: 5s
