name: f9303-23-mirrored-kill
description: "A mirrored queue on 3.10.8, ignore, net_ticktime 10 s; fault: kill for 18 s."
rabbitmq: 3.10.8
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
      rate: 10/s
      stop: 43s
      confirms: true
      republish_unconfirmed: true
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 10
chaos:
  - at: 4969ms
    kill: rabbit2
    for: 18s
settle: 20s
