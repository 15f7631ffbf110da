name: t31847-14-heavy-mirrored-power-off
description: "A mirrored queue on 3.13.7 with heavy traffic; fault: power-off for 30 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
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
      rate: 200/s
      body: 1kB
      stop: 48s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 50
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 250
      heartbeat: 10s
chaos:
  - at: 5572ms
    power_off: rabbit1
  - at: 35572ms
    start: rabbit1
settle: 20s
