name: u29-killed-node-started-as-4.2
description: "Classic queue contents when a killed or gracefully stopped 3.13 node starts as 4.2."
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: killed.small, declare_on: rabbit1 }
  - { name: killed.big, declare_on: rabbit1 }
  - { name: killed.v2, declare_on: rabbit1, arguments: { x-queue-version: 2 } }
  - { name: stopped.small, declare_on: rabbit2 }
  - { name: stopped.big, declare_on: rabbit2 }
  - { name: first.3.13.small, declare_on: rabbit3 }
  - { name: first.3.13.big, declare_on: rabbit3 }
workloads:
  - { name: small, publish: { exchange: "", routing_key: [killed.small, killed.v2, stopped.small, first.3.13.small], via: rabbit1, rate: 400/s, messages: 400, start: 500ms, confirms: true } }
  - { name: big, publish: { exchange: "", routing_key: [killed.big, stopped.big, first.3.13.big], via: rabbit1, rate: 300/s, messages: 300, body: 5kB, start: 500ms, confirms: true } }
chaos:
  - { at: 4s, kill: rabbit1 }
  - { at: 5s, start: rabbit1, to: '4.2' }
  - { at: 12s, upgrade: [rabbit2], to: '4.2' }
  - { at: 20s, kill: rabbit3 }
  - { at: 21s, start: rabbit3 }
  - { at: 28s, rabbitmqctl: list_queues name messages, on: rabbit1 }
  - { at: 30s, upgrade: [rabbit3], to: '4.2' }
  - { at: 38s, rabbitmqctl: list_queues name messages, on: rabbit1 }
settle: 4s
