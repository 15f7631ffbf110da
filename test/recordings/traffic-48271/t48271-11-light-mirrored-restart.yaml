name: t48271-11-light-mirrored-restart
description: "A mirrored queue on 3.13.7 with light traffic; fault: restart for 15 s."
rabbitmq: 3.13.7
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
    declare_on: rabbit2
workloads:
  - name: import
    publish:
      routing_key: orders
      via: rabbit1
      rate: 50/s
      stop: 3s
      confirms: true
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 33s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 50
      processing_time: 200ms
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 50
      processing_time: 200ms
      heartbeat: 60s
chaos:
  - at: 5994ms
    rabbitmqctl: stop
    on: rabbit2
  - at: 20994ms
    start: rabbit2
settle: 20s
