name: t90517-15-light-classic-kill
description: "A classic queue on 3.13.7 with light traffic; fault: kill for 8 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
queues:
  - name: orders
    declare_on: rabbit1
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
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 26s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 50
      processing_time: 200ms
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 20
      processing_time: 200ms
      heartbeat: 60s
chaos:
  - at: 5263ms
    kill: rabbit1
  - at: 13263ms
    start: rabbit1
settle: 20s
