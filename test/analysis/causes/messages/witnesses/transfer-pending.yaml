# The rebalance picks the dead node, and the run ends during a transfer. No publisher could show that the queue works.
name: transfer-pending
rabbitmq: "4.2"
nodes: [ash, elm, oak]
queues:
  - { name: mail, type: quorum, declare_on: ash }
  - { name: post, type: quorum, declare_on: ash }
  - { name: text, type: quorum, declare_on: ash }
  - { name: idle, type: quorum, declare_on: oak }
chaos:
  - { at: 1s, kill: elm }
  - { at: 3s, rabbitmq-queues: rebalance quorum, on: ash }
drain: false
settle: 20s
