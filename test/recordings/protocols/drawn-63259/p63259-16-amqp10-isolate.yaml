name: p63259-16-amqp10-isolate
description: "amqp10 on 4.2.5, classic queue; isolate of the node of: publisher."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: orders
    type: classic
    declare_on: rabbit1
bindings:
  - source: amq.topic
    destination: orders
    routing_key: orders
workloads:
  - name: shop
    publish:
      protocol: amqp10
      address: /exchanges/amq.topic/orders
      settled: true
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 56s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /queues/orders
      settled: false
      credit: 1000
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit3
        - rabbit2
chaos:
  - at: 5121ms
    partition:
      - - rabbit2
      - - rabbit3
        - rabbit1
    for: 35s
settle: 6s
