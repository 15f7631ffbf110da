name: t72659-12-heavy-mirrored-short-freeze
description: "A mirrored queue on 3.13.7 with heavy traffic; fault: short-freeze for 4 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: pause_minority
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
      stop: 22s
      confirms: true
      republish_unconfirmed: true
      watchdog: 3s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 250
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 250
      heartbeat: 60s
chaos:
  - at: 5428ms
    freeze: rabbit2
    for: 4s
settle: 20s
