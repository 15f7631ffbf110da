name: f9303-22-quorum-one-way
description: "A quorum queue on 3.12.13, pause_minority, net_ticktime 60 s; fault: one-way for 20 s."
rabbitmq: 3.12.13
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
cluster_partition_handling: pause_minority
queues:
  - name: orders
    declare_on: rabbit3
    arguments:
      x-queue-type: quorum
workloads:
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 45s
      confirms: true
      republish_unconfirmed: true
      watchdog: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
chaos:
  - at: 4239ms
    cut_one_way:
      - rabbit1
      - rabbit3
    for: 20s
settle: 20s
