name: v47-policy-while-a-node-is-down
description: "A policy adds a limit, a TTL and dead-lettering to queues whose node is down."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
exchanges:
  - { name: dlx, type: fanout }
queues:
  - { name: p.old, declare_on: rabbit1 }
  - { name: p.qq, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: dead, declare_on: rabbit2 }
bindings:
  - { source: dlx, destination: dead }
workloads:
  - { name: c, publish: { exchange: "", routing_key: p.old, via: rabbit2, rate: 10/s, start: 1s, stop: 38s, confirms: true } }
  - { name: q, publish: { exchange: "", routing_key: p.qq, via: rabbit2, rate: 10/s, start: 1s, stop: 38s, confirms: true } }
chaos:
  - { at: 9s, kill: rabbit1 }
  - { at: 12s, rabbitmqctl: "set_policy limit ^p '{\"max-length\":30,\"dead-letter-exchange\":\"dlx\"}'", on: rabbit2 }
  - { at: 22s, start: rabbit1 }
settle: 10s
