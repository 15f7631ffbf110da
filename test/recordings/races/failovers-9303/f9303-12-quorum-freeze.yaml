name: f9303-12-quorum-freeze
description: "A quorum queue on 4.1.3, ignore, net_ticktime 10 s; fault: freeze for 3 s."
rabbitmq: 4.1.3
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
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
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      stop: 28s
      confirms: true
      republish_unconfirmed: true
      watchdog: 5s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
      heartbeat: 10s
      declare:
        durable: true
        arguments:
          x-queue-type: quorum
chaos:
  - at: 4705ms
    freeze: rabbit2
    for: 3s
settle: 20s
