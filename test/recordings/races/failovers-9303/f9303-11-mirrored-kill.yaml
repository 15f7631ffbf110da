name: f9303-11-mirrored-kill
description: "A mirrored queue on 3.12.13, autoheal, net_ticktime 60 s; fault: kill for 19 s."
rabbitmq: 3.12.13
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
      stop: 44s
      confirms: true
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
chaos:
  - at: 4818ms
    kill: rabbit3
    for: 19s
settle: 20s
