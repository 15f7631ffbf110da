name: f9303-18-quorum-freeze
description: "A quorum queue on 4.1.3, ignore, net_ticktime 10 s; fault: freeze for 32 s."
rabbitmq: 4.1.3
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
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
      stop: 57s
      confirms: true
      republish_unconfirmed: true
      watchdog: 5s
      heartbeat: 5s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
      heartbeat: 5s
      declare:
        durable: true
        arguments:
          x-queue-type: quorum
chaos:
  - at: 4212ms
    freeze: rabbit3
    for: 32s
settle: 20s
