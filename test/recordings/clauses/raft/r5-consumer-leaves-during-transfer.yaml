# The rebalance picks the dead node, and "holder" leaves during the transfer.
name: r5-consumer-leaves-during-transfer
rabbitmq: "3.13.7"
nodes: [ash, elm, oak]
queues:
  - { name: mail, type: quorum, declare_on: ash }
  - { name: post, type: quorum, declare_on: ash }
  - { name: text, type: quorum, declare_on: ash }
  - { name: idle, type: quorum, declare_on: oak }
workloads:
  - { name: shop, publish: { routing_key: [mail, post, text], via: ash, rate: 30/s, messages: 30, confirms: true } }
  - { name: holder, consume: { queue: [mail, post, text], via: ash, prefetch: 10, ack: never, stop: 30s } }
  - { name: relief, consume: { queue: [mail, post, text], via: ash, start: 4s, stop: 65s } }
chaos:
  - { at: 2s, kill: elm }
  - { at: 6s, rabbitmq-queues: rebalance quorum, on: ash }
settle: 5s
