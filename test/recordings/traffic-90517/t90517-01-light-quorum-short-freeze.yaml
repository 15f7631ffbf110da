name: t90517-01-light-quorum-short-freeze
description: "A quorum queue on 4.2.5 with light traffic; fault: short-freeze for 6 s."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: orders
    declare_on: rabbit1
    arguments:
      x-queue-type: quorum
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
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 24s
      confirms: true
      republish_unconfirmed: true
      watchdog: 3s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 50
      processing_time: 200ms
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 50
      processing_time: 200ms
      heartbeat: 60s
chaos:
  - at: 5388ms
    freeze: rabbit1
    for: 6s
settle: 20s
