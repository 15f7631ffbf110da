name: t48271-19-light-classic-restart
description: "A classic queue on 3.13.7 with light traffic; fault: restart for 13 s."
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
      via: rabbit1
      rate: 50/s
      stop: 3s
      confirms: true
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 31s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 50
      processing_time: 200ms
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 250
      processing_time: 200ms
      heartbeat: 60s
chaos:
  - at: 5892ms
    rabbitmqctl: stop
    on: rabbit3
  - at: 18892ms
    start: rabbit3
settle: 20s
