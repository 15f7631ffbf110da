name: t48271-03-light-classic-freeze
description: "A classic queue on 3.13.7 with light traffic; fault: freeze for 20 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: pause_minority
queues:
  - name: orders
    declare_on: rabbit1
workloads:
  - name: import
    publish:
      routing_key: orders
      via: rabbit3
      rate: 50/s
      stop: 3s
      confirms: true
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 5/s
      stop: 38s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 50
      processing_time: 200ms
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 20
      processing_time: 200ms
      heartbeat: 60s
chaos:
  - at: 5615ms
    freeze: rabbit1
    for: 20s
settle: 20s
