name: p58340-16-amqp10-power-off
description: "amqp10 on 4.2.5, classic queue; power-off of the node of: queue."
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
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 10/s
      start: 2s
      stop: 41s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /queues/orders
      settled: true
      credit: 10
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit2
        - rabbit3
chaos:
  - at: 5753ms
    power_off: rabbit3
  - at: 25753ms
    start: rabbit3
settle: 6s
