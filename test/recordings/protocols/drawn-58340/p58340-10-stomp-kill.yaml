name: p58340-10-stomp-kill
description: "stomp on 4.2.5, AMQP 0-9-1 consumer, classic queue; kill of the node of: publisher, consumer, queue."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: orders
    type: classic
    declare_on: rabbit2
bindings:
  - source: amq.topic
    destination: orders
    routing_key: orders
workloads:
  - name: shop
    publish:
      protocol: stomp
      destination: /topic/orders
      receipts: true
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 10/s
      start: 2s
      stop: 31s
  - name: warehouse
    consume:
      queue: orders
      prefetch: 20
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit1
        - rabbit3
chaos:
  - at: 5853ms
    kill: rabbit2
  - at: 15853ms
    start: rabbit2
settle: 6s
