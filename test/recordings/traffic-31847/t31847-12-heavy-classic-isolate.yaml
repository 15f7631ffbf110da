name: t31847-12-heavy-classic-isolate
description: "A classic queue on 4.2.5 with heavy traffic; fault: isolate for 33 s."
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
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 200/s
      body: 1kB
      stop: 51s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 250
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      prefetch: 50
      heartbeat: 60s
chaos:
  - at: 5966ms
    partition:
      - - rabbit2
      - - rabbit1
        - rabbit3
    for: 33s
settle: 20s
