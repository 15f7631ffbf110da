name: p90813-14-amqp10-isolate
description: "amqp10 on 3.13.7, AMQP 0-9-1 consumer, mirrored queue; isolate of the node of: publisher, queue."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: pause_minority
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
      address: /amq/queue/orders
      settled: false
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 71s
  - name: warehouse
    consume:
      queue: orders
      prefetch: 20
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit3
        - rabbit2
chaos:
  - at: 5018ms
    partition:
      - - rabbit2
      - - rabbit3
        - rabbit1
    for: 35s
settle: 6s
