name: p58340-15-amqp10-restart
description: "amqp10 on 4.2.5, classic queue; restart of the node of: consumer, queue."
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
      settled: false
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 31s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /queues/orders
      settled: false
      credit: 10
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit3
        - rabbit2
chaos:
  - at: 5452ms
    rabbitmqctl: stop
    on: rabbit1
  - at: 15452ms
    start: rabbit1
settle: 6s
