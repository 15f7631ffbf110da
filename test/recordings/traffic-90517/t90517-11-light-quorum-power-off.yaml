name: t90517-11-light-quorum-power-off
description: "A quorum queue on 4.2.5 with light traffic; fault: power-off for 25 s."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: orders
    declare_on: rabbit3
    arguments:
      x-queue-type: quorum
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
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 43s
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
      prefetch: 50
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
      heartbeat: 10s
chaos:
  - at: 5499ms
    power_off: rabbit2
  - at: 30499ms
    start: rabbit2
settle: 20s
