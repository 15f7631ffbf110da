name: r2-rebalance-keeps-dead-letters
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
exchanges: [{ name: due, type: fanout }]
queues:
  - { name: delay, declare_on: ash, arguments: { x-message-ttl: 500, x-dead-letter-exchange: due } }
  - { name: mail, type: quorum, declare_on: ash }
  - { name: post, type: quorum, declare_on: ash }
bindings:
  - { source: due, destination: mail }
  - { source: due, destination: post }
workloads:
  - { name: shop, publish: { routing_key: delay, via: ash, rate: 200/s, stop: 10s, confirms: true } }
  - { name: sender, consume: { queue: [mail, post], via: ash, prefetch: 100 } }
chaos:
  - { at: 4s, rabbitmq-queues: rebalance quorum, on: ash }
settle: 5s
