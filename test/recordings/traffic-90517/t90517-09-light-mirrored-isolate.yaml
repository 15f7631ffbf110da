name: t90517-09-light-mirrored-isolate
description: "A mirrored queue on 3.13.7 with light traffic; fault: isolate for 28 s."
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
      stop: 46s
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
      prefetch: 20
      processing_time: 200ms
      heartbeat: 60s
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
  - at: 5240ms
    partition:
      - - rabbit1
      - - rabbit2
        - rabbit3
    for: 28s
settle: 20s
