name: f9303-13-mirrored-one-way
description: "A mirrored queue on 3.12.13, autoheal, net_ticktime 60 s; fault: one-way for 93 s."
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
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 118s
      confirms: true
      republish_unconfirmed: true
      watchdog: 5s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      heartbeat: 10s
      declare:
        durable: true
      processing_time: 50ms
chaos:
  - at: 4846ms
    cut_one_way:
      - rabbit1
      - rabbit3
    for: 93s
settle: 20s
