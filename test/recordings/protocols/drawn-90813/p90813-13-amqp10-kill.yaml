name: p90813-13-amqp10-kill
description: "amqp10 on 4.2.5, AMQP 0-9-1 publisher, classic queue; kill of the node of: consumer, queue."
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
      exchange: amq.topic
      routing_key: orders
      confirms: false
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 10/s
      start: 2s
      stop: 29s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /queues/orders
      settled: false
      credit: 100
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit2
        - rabbit1
chaos:
  - at: 5604ms
    kill: rabbit3
  - at: 13604ms
    start: rabbit3
settle: 6s
