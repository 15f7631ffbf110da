name: blocked-after-resend
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit1, type: stream }
  - { name: mails, declare_on: rabbit2 }
workloads:
  - { name: shop, publish: { routing_key: [events, mails], via: rabbit2, rate: 300/s, stop: 9s, confirms: true } }
chaos:
  - { at: 4s, freeze: rabbit1 }
  - { at: 7s, kill: rabbit1 }
settle: 15s
