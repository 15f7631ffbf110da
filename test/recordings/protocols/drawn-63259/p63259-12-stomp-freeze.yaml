name: p63259-12-stomp-freeze
description: "stomp on 4.2.5, classic queue; freeze of the node of: publisher, consumer, queue."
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
      protocol: stomp
      destination: /amq/queue/orders
      receipts: true
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 56s
  - name: warehouse
    consume:
      protocol: stomp
      ack: client-individual
      prefetch: 10
      heartbeat: 5s
      destination: /amq/queue/orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
chaos:
  - at: 5523ms
    freeze: rabbit3
    for: 35s
settle: 6s
