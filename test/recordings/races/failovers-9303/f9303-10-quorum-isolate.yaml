name: f9303-10-quorum-isolate
description: "A quorum queue on 3.13.7, ignore, net_ticktime 20 s; fault: isolate for 42 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 20s
cluster_partition_handling: ignore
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
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      stop: 67s
      confirms: true
      republish_unconfirmed: true
      watchdog: 5s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      declare:
        durable: true
        arguments:
          x-queue-type: quorum
      processing_time: 50ms
chaos:
  - at: 4649ms
    partition:
      - - rabbit2
      - - rabbit1
        - rabbit3
    for: 42s
settle: 20s
