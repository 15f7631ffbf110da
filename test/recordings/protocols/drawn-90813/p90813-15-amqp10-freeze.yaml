name: p90813-15-amqp10-freeze
description: "amqp10 on 4.2.5, classic queue; freeze of the node of: publisher, consumer."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: orders
    type: classic
    declare_on: rabbit3
bindings:
  - source: amq.topic
    destination: orders
    routing_key: orders
workloads:
  - name: shop
    publish:
      protocol: amqp10
      address: /exchanges/amq.topic/orders
      settled: false
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 53s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /queues/orders
      settled: true
      credit: 100
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit3
        - rabbit1
chaos:
  - at: 5509ms
    freeze: rabbit2
    for: 32s
settle: 6s
