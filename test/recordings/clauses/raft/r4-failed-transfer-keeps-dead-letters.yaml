# The rebalance picks the dead node, so each queue of ash stalls for 30 s.
name: r4-failed-transfer-keeps-dead-letters
rabbitmq: "3.13.7"
nodes: [ash, elm, oak]
exchanges: [{ name: due, type: fanout }]
queues:
  - { name: delay, declare_on: ash, arguments: { x-message-ttl: 500, x-dead-letter-exchange: due } }
  - { name: mail, type: quorum, declare_on: ash }
  - { name: post, type: quorum, declare_on: ash }
  - { name: text, type: quorum, declare_on: ash }
  - { name: idle, type: quorum, declare_on: oak }
bindings:
  - { source: due, destination: mail }
  - { source: due, destination: post }
  - { source: due, destination: text }
workloads:
  - { name: shop, publish: { routing_key: delay, via: ash, rate: 4/s, messages: 100, confirms: true } }
  - { name: sender, consume: { queue: [mail, post, text], via: ash, prefetch: 100, stop: 65s } }
chaos:
  - { at: 2s, kill: elm }
  - { at: 5s, rabbitmq-queues: rebalance quorum, on: ash }
settle: 5s
