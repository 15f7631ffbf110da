name: p63259-10-stomp-isolate
description: "stomp on 3.13.7, AMQP 0-9-1 consumer, classic queue; isolate of the node of: publisher."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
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
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 10/s
      start: 2s
      stop: 68s
  - name: warehouse
    consume:
      queue: orders
      prefetch: 20
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
chaos:
  - at: 5523ms
    partition:
      - - rabbit2
      - - rabbit1
        - rabbit3
    for: 32s
settle: 6s
