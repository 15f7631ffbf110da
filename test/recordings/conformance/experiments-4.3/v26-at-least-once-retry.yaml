name: v26-at-least-once-retry
description: "At-least-once dead-lettering to a classic queue whose node is down for 10 s."
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: sure, declare_on: rabbit1, arguments: { x-queue-type: quorum, x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead, x-dead-letter-strategy: at-least-once, x-overflow: reject-publish } }
  - { name: dead, declare_on: rabbit3 }
workloads:
  - { name: b, publish: { exchange: "", routing_key: sure, via: rabbit2, rate: 5/s, start: 1s, stop: 20s, confirms: true } }
  - { name: late, consume: { queue: dead, via: rabbit1, ack: manual, start: 35s } }
chaos:
  - { at: 6s, kill: rabbit3 }
  - { at: 16s, start: rabbit3 }
settle: 375s
