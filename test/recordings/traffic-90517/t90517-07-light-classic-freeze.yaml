name: t90517-07-light-classic-freeze
description: "A classic queue on 4.2.5 with light traffic; fault: freeze for 29 s."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: orders
    declare_on: rabbit3
workloads:
  - name: import
    publish:
      routing_key: orders
      via: rabbit2
      rate: 50/s
      stop: 3s
      confirms: true
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 47s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 20
      processing_time: 200ms
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 50
      processing_time: 200ms
      heartbeat: 10s
chaos:
  - at: 5474ms
    freeze: rabbit3
    for: 29s
settle: 20s
