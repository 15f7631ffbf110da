name: f9303-17-mirrored-power-off
description: "A mirrored queue on 3.13.7, ignore, net_ticktime 20 s; fault: power-off for 36 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 20s
cluster_partition_handling: ignore
policies:
  - name: ha
    pattern: ^orders$
    definition:
      ha-mode: all
      ha-sync-mode: automatic
queues:
  - name: orders
    declare_on: rabbit2
workloads:
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      stop: 61s
      confirms: true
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
  - at: 4339ms
    power_off: rabbit2
    for: 36s
settle: 20s
