name: t90517-19-light-classic-short-freeze
description: "A classic queue on 3.13.7 with light traffic; fault: short-freeze for 5 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
queues:
  - name: orders
    declare_on: rabbit3
workloads:
  - name: import
    publish:
      routing_key: orders
      via: rabbit2
      rate: 50/s
      stop: 3s
      confirms: true
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 23s
      confirms: true
      republish_unconfirmed: true
      watchdog: 3s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 250
      processing_time: 200ms
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 20
      processing_time: 200ms
      heartbeat: 60s
chaos:
  - at: 5131ms
    freeze: rabbit3
    for: 5s
settle: 20s
