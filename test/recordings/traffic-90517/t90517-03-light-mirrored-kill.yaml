name: t90517-03-light-mirrored-kill
description: "A mirrored queue on 3.13.7 with light traffic; fault: kill for 13 s."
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
    declare_on: rabbit2
workloads:
  - name: import
    publish:
      routing_key: orders
      via: rabbit3
      rate: 50/s
      stop: 3s
      confirms: true
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 5/s
      stop: 31s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 250
      processing_time: 200ms
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 20
      processing_time: 200ms
      heartbeat: 10s
chaos:
  - at: 5036ms
    kill: rabbit2
  - at: 18036ms
    start: rabbit2
settle: 20s
