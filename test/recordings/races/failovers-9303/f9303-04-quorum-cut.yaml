name: f9303-04-quorum-cut
description: "A quorum queue on 4.2.5, autoheal, net_ticktime 60 s; fault: cut for 85 s."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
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
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 110s
      confirms: true
      republish_unconfirmed: true
      watchdog: 5s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 10
chaos:
  - at: 4857ms
    cut:
      - rabbit1
      - rabbit3
    for: 85s
settle: 20s
