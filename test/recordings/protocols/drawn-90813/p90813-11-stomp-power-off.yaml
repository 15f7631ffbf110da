name: p90813-11-stomp-power-off
description: "stomp on 4.2.5, quorum queue; power-off of the node of: publisher, queue."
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
      stop: 52s
  - name: warehouse
    consume:
      protocol: stomp
      ack: client-individual
      prefetch: 10
      heartbeat: 5s
      destination: /amq/queue/orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
chaos:
  - at: 5504ms
    power_off: rabbit3
  - at: 36504ms
    start: rabbit3
settle: 6s
