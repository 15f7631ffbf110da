name: t90517-04-heavy-mirrored-isolate
description: "A mirrored queue on 3.13.7 with heavy traffic; fault: isolate for 28 s."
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 200/s
      body: 1kB
      stop: 46s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 250
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 20
      heartbeat: 10s
chaos:
  - at: 5272ms
    partition:
      - - rabbit2
      - - rabbit3
        - rabbit1
    for: 28s
settle: 20s
