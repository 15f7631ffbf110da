name: p63259-14-amqp10-kill
description: "amqp10 on 3.13.7, AMQP 0-9-1 consumer, mirrored queue; kill of the node of: publisher, queue."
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
    declare_on: rabbit3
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
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 34s
  - name: warehouse
    consume:
      queue: orders
      prefetch: 20
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit2
        - rabbit3
chaos:
  - at: 5930ms
    kill: rabbit3
  - at: 18930ms
    start: rabbit3
settle: 6s
