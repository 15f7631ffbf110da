name: t48271-07-light-classic-isolate
description: "A classic queue on 4.2.5 with light traffic; fault: isolate for 25 s."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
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
      stop: 43s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 250
      processing_time: 200ms
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 50
      processing_time: 200ms
      heartbeat: 60s
chaos:
  - at: 5105ms
    partition:
      - - rabbit2
      - - rabbit3
        - rabbit1
    for: 25s
settle: 20s
