name: t90517-17-light-mirrored-freeze
description: "A mirrored queue on 3.13.7 with light traffic; fault: freeze for 35 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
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
  - name: import
    publish:
      routing_key: orders
      via: rabbit2
      rate: 50/s
      stop: 3s
      confirms: true
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 53s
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
      prefetch: 250
      processing_time: 200ms
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 20
      processing_time: 200ms
      heartbeat: 10s
chaos:
  - at: 5352ms
    freeze: rabbit1
    for: 35s
settle: 20s
