name: f9303-19-mirrored-freeze
description: "A mirrored queue on 3.12.13, pause_minority, net_ticktime 10 s; fault: freeze for 33 s."
rabbitmq: 3.12.13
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
        - rabbit3
        - rabbit1
      rate: 10/s
      stop: 58s
      confirms: true
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
      heartbeat: 10s
chaos:
  - at: 4049ms
    freeze: rabbit3
    for: 33s
settle: 20s
