name: v27-no-confirms-node-killed-on-3.10
description: "A classic queue's node is killed after persistent messages were published with and without confirms."
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: without, declare_on: rabbit1 }
  - { name: with, declare_on: rabbit1 }
  - { name: qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
workloads:
  - { name: a, publish: { exchange: "", routing_key: without, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, reconnect: 100s } }
  - { name: b, publish: { exchange: "", routing_key: with, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, confirms: true, reconnect: 100s } }
  - { name: c, publish: { exchange: "", routing_key: qq, via: rabbit1, rate: 100/s, messages: 100, start: 500ms, reconnect: 100s } }
chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 12s, start: rabbit1 }
settle: 25s
