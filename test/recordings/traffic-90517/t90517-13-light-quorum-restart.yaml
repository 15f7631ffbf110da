name: t90517-13-light-quorum-restart
description: "A quorum queue on 3.13.7 with light traffic; fault: restart for 13 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
queues:
  - name: orders
    declare_on: rabbit2
    arguments:
      x-queue-type: quorum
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
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 5/s
      stop: 31s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 50
      processing_time: 200ms
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 50
      processing_time: 200ms
      heartbeat: 60s
chaos:
  - at: 5245ms
    rabbitmqctl: stop
    on: rabbit2
  - at: 18245ms
    start: rabbit2
settle: 20s
