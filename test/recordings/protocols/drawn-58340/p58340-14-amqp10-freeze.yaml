name: p58340-14-amqp10-freeze
description: "amqp10 on 3.13.7, AMQP 0-9-1 consumer, quorum queue; freeze of the node of: consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
queues:
  - name: orders
    type: quorum
    declare_on: rabbit3
bindings:
  - source: amq.topic
    destination: orders
    routing_key: orders
workloads:
  - name: shop
    publish:
      protocol: amqp10
      address: /exchange/amq.topic/orders
      settled: false
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 54s
  - name: warehouse
    consume:
      queue: orders
      prefetch: 20
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit3
        - rabbit1
chaos:
  - at: 5589ms
    freeze: rabbit2
    for: 33s
settle: 6s
