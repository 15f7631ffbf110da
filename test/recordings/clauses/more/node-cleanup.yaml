name: node-cleanup
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
config:
  cluster_formation.node_cleanup.only_log_warning: false
  cluster_formation.node_cleanup.interval: 5
queues:
  - { name: mail, declare_on: mq3 }
  - { name: orders, type: quorum }
workloads:
  - { name: to-mail, publish: { routing_key: mail, via: mq1, rate: 2/s, stop: 8s, confirms: true } }
  - { name: to-orders, publish: { routing_key: orders, via: mq1, rate: 1/s, stop: 40s, confirms: true } }
  - { name: postman, consume: { queue: mail, via: mq1, start: 45s } }
  - { name: billing, consume: { queue: orders, via: mq1 } }
chaos:
  - { at: 10500ms, kill: mq3 }
  - { at: 25s, start: mq3 }
settle: 20s
