name: f9303-03-mirrored-cut
description: "A mirrored queue on 3.13.7, ignore, net_ticktime 60 s; fault: cut for 91 s."
rabbitmq: 3.13.7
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
      stop: 116s
      confirms: true
      republish_unconfirmed: true
      watchdog: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 10
      declare:
        durable: true
chaos:
  - at: 4111ms
    cut:
      - rabbit1
      - rabbit3
    for: 91s
settle: 20s
