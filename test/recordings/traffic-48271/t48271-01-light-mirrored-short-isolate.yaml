name: t48271-01-light-mirrored-short-isolate
description: "A mirrored queue on 3.13.7 with light traffic; fault: short-isolate for 4 s."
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
    declare_on: rabbit3
workloads:
  - name: import
    publish:
      routing_key: orders
      via: rabbit1
      rate: 50/s
      stop: 3s
      confirms: true
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 22s
      confirms: true
      republish_unconfirmed: true
      watchdog: 3s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 20
      processing_time: 200ms
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 50
      processing_time: 200ms
      heartbeat: 10s
chaos:
  - at: 5575ms
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
    for: 4s
settle: 20s
