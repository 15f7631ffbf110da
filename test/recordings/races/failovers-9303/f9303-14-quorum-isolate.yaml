name: f9303-14-quorum-isolate
description: "A quorum queue on 3.13.7, autoheal, net_ticktime 10 s; fault: isolate for 21 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
queues:
  - name: orders
    declare_on: rabbit1
    arguments:
      x-queue-type: quorum
workloads:
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      stop: 46s
      confirms: true
      republish_unconfirmed: true
      watchdog: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
chaos:
  - at: 4504ms
    partition:
      - - rabbit1
      - - rabbit3
        - rabbit2
    for: 21s
settle: 20s
