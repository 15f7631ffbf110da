name: f9303-07-mirrored-freeze
description: "A mirrored queue on 3.10.8, autoheal, net_ticktime 10 s; fault: freeze for 4 s."
rabbitmq: 3.10.8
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
    declare_on: rabbit1
workloads:
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 10/s
      stop: 29s
      confirms: true
      republish_unconfirmed: true
      watchdog: 10s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      heartbeat: 10s
      declare:
        durable: true
      processing_time: 50ms
chaos:
  - at: 4249ms
    freeze: rabbit1
    for: 4s
settle: 20s
