name: t90517-20-heavy-classic-power-off
description: "A classic queue on 4.2.5 with heavy traffic; fault: power-off for 32 s."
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
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 200/s
      body: 1kB
      stop: 50s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 20
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 250
      heartbeat: 10s
chaos:
  - at: 5693ms
    power_off: rabbit3
  - at: 37693ms
    start: rabbit3
settle: 20s
