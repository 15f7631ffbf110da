name: p63259-15-amqp10-isolate
description: "amqp10 on 3.13.7, mirrored queue; isolate of the node of: publisher, consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
policies:
  - name: mirror
    pattern: orders|warehouse
    apply-to: queues
    definition:
      ha-mode: all
      ha-sync-mode: automatic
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
      protocol: amqp10
      address: /exchange/amq.topic/orders
      settled: false
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 68s
  - name: warehouse
    consume:
      protocol: amqp10
      address: /amq/queue/orders
      settled: false
      credit: 10
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
chaos:
  - at: 5883ms
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
    for: 32s
settle: 6s
