name: partition-pause_minority.advised
description: "Let \"shop\" republish unconfirmed messages, make \"orders\" a quorum queue, and let \"shop\" reconnect after 10 s without a confirm."
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: pause_minority
queues:
  - { name: orders, declare_on: rabbit1, type: quorum }
workloads:
  - { name: shop, publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, stop: "3m", confirms: true, republish_unconfirmed: true, watchdog: 10s } }
  - { name: warehouse, consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1] } }
chaos:
  - { at: 20s, partition: [rabbit1], for: "2m" }
settle: 20s
rabbitmq: "3.13"
