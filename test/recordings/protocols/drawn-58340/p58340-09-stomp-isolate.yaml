name: p58340-09-stomp-isolate
description: "stomp on 4.2.5, AMQP 0-9-1 publisher, quorum queue; isolate of the node of: consumer, queue."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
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
      exchange: amq.topic
      routing_key: orders
      confirms: true
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 48s
  - name: warehouse
    consume:
      protocol: stomp
      ack: auto
      heartbeat: 5s
      destination: /amq/queue/orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
chaos:
  - at: 5004ms
    partition:
      - - rabbit2
      - - rabbit1
        - rabbit3
    for: 27s
settle: 6s
