name: t31847-18-heavy-classic-power-off
description: "A classic queue on 4.2.5 with heavy traffic; fault: power-off for 25 s."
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 200/s
      body: 1kB
      stop: 43s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 250
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 250
      heartbeat: 10s
chaos:
  - at: 5292ms
    power_off: rabbit1
  - at: 30292ms
    start: rabbit1
settle: 20s
