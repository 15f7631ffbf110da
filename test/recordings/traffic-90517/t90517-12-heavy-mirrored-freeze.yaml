name: t90517-12-heavy-mirrored-freeze
description: "A mirrored queue on 3.13.7 with heavy traffic; fault: freeze for 25 s."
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
    declare_on: rabbit1
workloads:
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 200/s
      body: 1kB
      stop: 43s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 250
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 50
      heartbeat: 60s
chaos:
  - at: 5171ms
    freeze: rabbit2
    for: 25s
settle: 20s
