name: f9303-08-quorum-power-off
description: "A quorum queue on 3.12.13, pause_minority, net_ticktime 60 s; fault: power-off for 26 s."
rabbitmq: 3.12.13
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
cluster_partition_handling: pause_minority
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
      stop: 51s
      confirms: false
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
chaos:
  - at: 4317ms
    power_off: rabbit1
    for: 26s
settle: 20s
