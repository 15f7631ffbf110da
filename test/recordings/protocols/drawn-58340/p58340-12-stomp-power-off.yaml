name: p58340-12-stomp-power-off
description: "stomp on 3.13.7, quorum queue; power-off of the node of: publisher, consumer, queue."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: pause_minority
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
      stop: 42s
  - name: warehouse
    consume:
      protocol: stomp
      ack: client-individual
      prefetch: 10
      heartbeat: 5s
      destination: /amq/queue/orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
chaos:
  - at: 5149ms
    power_off: rabbit2
  - at: 26149ms
    start: rabbit2
settle: 6s
