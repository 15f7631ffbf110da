name: f9303-15-mirrored-isolate
description: "A mirrored queue on 3.10.8, autoheal, net_ticktime 60 s; fault: isolate for 87 s."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 112s
      confirms: false
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 10
      heartbeat: 10s
      processing_time: 50ms
chaos:
  - at: 4854ms
    partition:
      - - rabbit1
      - - rabbit3
        - rabbit2
    for: 87s
settle: 20s
