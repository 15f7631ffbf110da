name: v37-policies-change
description: "Policies are set, changed and cleared on busy queues while the metadata leader is killed."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: dlx, type: fanout }
queues:
  - { name: p.q, declare_on: rabbit2, arguments: { x-queue-type: quorum } }
  - { name: p.c, declare_on: rabbit2 }
  - { name: dead, declare_on: rabbit2 }
bindings:
  - { source: dlx, destination: dead }
workloads:
  - { name: q, publish: { exchange: "", routing_key: p.q, via: rabbit2, rate: 10/s, start: 1s, stop: 40s, confirms: true } }
  - { name: c, publish: { exchange: "", routing_key: p.c, via: rabbit2, rate: 10/s, start: 1s, stop: 40s, confirms: true } }
chaos:
  - { at: 5s, rabbitmqctl: "set_policy limit ^p '{\"max-length\":20,\"dead-letter-exchange\":\"dlx\"}'", on: rabbit2 }
  - { at: 14s, kill: rabbit1 }
  - { at: 18s, rabbitmqctl: "set_policy limit ^p '{\"message-ttl\":2000}'", on: rabbit3 }
  - { at: 26s, start: rabbit1 }
  - { at: 34s, rabbitmqctl: "clear_policy limit", on: rabbit2 }
settle: 8s
