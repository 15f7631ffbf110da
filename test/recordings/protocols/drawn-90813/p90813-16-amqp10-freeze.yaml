name: p90813-16-amqp10-freeze
description: "amqp10 on 3.13.7, quorum queue; freeze of the node of: queue."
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
    declare_on: rabbit2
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
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 50s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /amq/queue/orders
      settled: false
      credit: 10
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
chaos:
  - at: 5542ms
    freeze: rabbit2
    for: 29s
settle: 6s
