name: f9303-20-quorum-cut
description: "A quorum queue on 3.10.8, autoheal, net_ticktime 60 s; fault: cut for 85 s."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
cluster_partition_handling: autoheal
queues:
  - name: orders
    declare_on: rabbit2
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
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 10
      heartbeat: 10s
      processing_time: 50ms
chaos:
  - at: 4584ms
    cut:
      - rabbit1
      - rabbit3
    for: 85s
settle: 20s
