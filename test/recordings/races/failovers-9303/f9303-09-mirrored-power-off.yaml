name: f9303-09-mirrored-power-off
description: "A mirrored queue on 3.13.7, pause_minority, net_ticktime 20 s; fault: power-off for 33 s."
rabbitmq: 3.13.7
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
      republish_unconfirmed: true
      watchdog: 10s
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
  - at: 4034ms
    power_off: rabbit1
    for: 33s
settle: 20s
