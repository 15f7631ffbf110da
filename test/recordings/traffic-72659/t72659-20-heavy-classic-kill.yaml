name: t72659-20-heavy-classic-kill
description: "A classic queue on 4.2.5 with heavy traffic; fault: kill for 15 s."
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 200/s
      body: 1kB
      stop: 33s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 20
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 50
      heartbeat: 60s
chaos:
  - at: 5951ms
    kill: rabbit1
  - at: 20951ms
    start: rabbit1
settle: 20s
