name: f9303-01-mirrored-isolate
description: "A mirrored queue on 3.12.13, ignore, net_ticktime 60 s; fault: isolate for 32 s."
rabbitmq: 3.12.13
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
cluster_partition_handling: ignore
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 57s
      confirms: false
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
      processing_time: 50ms
chaos:
  - at: 4339ms
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
    for: 32s
settle: 20s
