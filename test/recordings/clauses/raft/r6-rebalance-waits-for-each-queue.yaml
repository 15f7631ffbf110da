# The rebalance picks the dead node. The queues of ash stall one after the other, for 30 s each.
name: r6-rebalance-waits-for-each-queue
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
exchanges: [{ name: events, type: fanout }]
queues:
  - { name: mail, type: quorum, declare_on: ash }
  - { name: post, type: quorum, declare_on: ash }
  - { name: text, type: quorum, declare_on: ash }
  - { name: idle, type: quorum, declare_on: oak }
bindings:
  - { source: events, destination: mail }
  - { source: events, destination: post }
  - { source: events, destination: text }
workloads:
  - { name: shop, publish: { exchange: events, via: ash, start: 68s, rate: 2/s, stop: 78s, confirms: true } }
chaos:
  - { at: 1s, kill: elm }
  - { at: 3s, rabbitmq-queues: rebalance quorum, on: ash }
drain: false
settle: 3s
