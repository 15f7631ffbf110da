name: p58340-13-amqp10-isolate
description: "amqp10 on 3.13.7, AMQP 0-9-1 publisher, quorum queue; isolate of the node of: publisher, queue."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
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
      exchange: amq.topic
      routing_key: orders
      confirms: true
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 66s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /amq/queue/orders
      settled: false
      credit: 10
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit1
        - rabbit3
chaos:
  - at: 5347ms
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
    for: 30s
settle: 6s
