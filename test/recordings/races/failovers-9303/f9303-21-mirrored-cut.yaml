name: f9303-21-mirrored-cut
description: "A mirrored queue on 3.13.7, pause_minority, net_ticktime 60 s; fault: cut for 18 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
cluster_partition_handling: pause_minority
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
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 43s
      confirms: true
      republish_unconfirmed: true
      watchdog: 5s
      heartbeat: 5s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 10
      heartbeat: 5s
      declare:
        durable: true
      processing_time: 50ms
chaos:
  - at: 4976ms
    cut:
      - rabbit3
      - rabbit1
    for: 18s
settle: 20s
