name: n1-reset-deletes-its-queues
rabbitmq: "3.13"
nodes: [ash, elm]
exchanges: [{ name: events, type: fanout }]
queues:
  - { name: billing, declare_on: ash }
  - { name: mailing, declare_on: elm }
bindings:
  - { source: events, destination: billing }
  - { source: events, destination: mailing }
workloads:
  - { name: shop, publish: { exchange: events, via: ash, start: 17s, rate: 10/s, messages: 40, confirms: true } }
  - { name: biller, consume: { queue: billing, via: ash } }
  - { name: mailer, consume: { queue: mailing, via: ash, start: 45s, declare: { durable: true } } }
  - { name: till, publish: { exchange: events, via: ash, start: 47s, rate: 10/s, messages: 30, confirms: true } }
chaos:
  - { at: 2s, rabbitmqctl: stop_app, on: elm }
  - { at: 9s, rabbitmqctl: reset, on: elm }
  - { at: 23s, rabbitmqctl: join_cluster rabbit@ash, on: elm }
  - { at: 34s, rabbitmqctl: start_app, on: elm }
settle: 20s
