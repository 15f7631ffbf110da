name: f9303-05-mirrored-one-way
description: "A mirrored queue on 3.10.8, pause_minority, net_ticktime 20 s; fault: one-way for 44 s."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 20s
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
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      stop: 69s
      confirms: true
      republish_unconfirmed: true
      watchdog: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
      declare:
        durable: true
chaos:
  - at: 4773ms
    cut_one_way:
      - rabbit1
      - rabbit3
    for: 44s
settle: 20s
