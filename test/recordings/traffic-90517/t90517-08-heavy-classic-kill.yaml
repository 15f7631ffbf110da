name: t90517-08-heavy-classic-kill
description: "A classic queue on 4.2.5 with heavy traffic; fault: kill for 8 s."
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 200/s
      body: 1kB
      stop: 26s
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
      prefetch: 50
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 50
      heartbeat: 10s
chaos:
  - at: 5652ms
    kill: rabbit3
  - at: 13652ms
    start: rabbit3
settle: 20s
