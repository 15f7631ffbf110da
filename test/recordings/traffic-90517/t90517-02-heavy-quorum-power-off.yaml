name: t90517-02-heavy-quorum-power-off
description: "A quorum queue on 4.2.5 with heavy traffic; fault: power-off for 21 s."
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 200/s
      body: 1kB
      stop: 39s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 250
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 20
      heartbeat: 60s
chaos:
  - at: 5417ms
    power_off: rabbit3
  - at: 26417ms
    start: rabbit3
settle: 20s
