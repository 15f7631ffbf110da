name: r3-drained-peer-is-no-member
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
queues: [{ name: orders, type: quorum, declare_on: ash }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: ash, rate: 5/s, stop: 40s, confirms: true } }
chaos:
  - { at: 3s, rabbitmq-upgrade: drain, on: oak }
  - { at: 8s, rabbitmq-queues: check_if_node_is_quorum_critical, on: elm }
  - { at: 12s, rabbitmq-upgrade: await_online_quorum_plus_one, on: elm }
  - { at: 32s, rabbitmq-upgrade: revive, on: oak }
settle: 5s
