name: t90517-05-light-classic-short-isolate
description: "A classic queue on 4.2.5 with light traffic; fault: short-isolate for 5 s."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: orders
    declare_on: rabbit1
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
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 5/s
      stop: 23s
      confirms: true
      republish_unconfirmed: true
      watchdog: 3s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 250
      processing_time: 200ms
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 20
      processing_time: 200ms
      heartbeat: 10s
chaos:
  - at: 5256ms
    partition:
      - - rabbit1
      - - rabbit3
        - rabbit2
    for: 5s
settle: 20s
