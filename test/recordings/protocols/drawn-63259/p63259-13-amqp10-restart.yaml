name: p63259-13-amqp10-restart
description: "amqp10 on 4.2.5, AMQP 0-9-1 publisher, quorum queue; restart of the node of: publisher, consumer, queue."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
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
      confirms: false
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 33s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /queues/orders
      settled: false
      credit: 1000
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
chaos:
  - at: 5594ms
    rabbitmqctl: stop
    on: rabbit3
  - at: 17594ms
    start: rabbit3
settle: 6s
