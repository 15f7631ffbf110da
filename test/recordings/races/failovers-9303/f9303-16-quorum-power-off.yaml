name: f9303-16-quorum-power-off
description: "A quorum queue on 4.2.5, ignore, net_ticktime 10 s; fault: power-off for 24 s."
rabbitmq: 4.2.5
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 10/s
      stop: 49s
      confirms: true
      republish_unconfirmed: true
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
chaos:
  - at: 4065ms
    power_off: rabbit1
    for: 24s
settle: 20s
