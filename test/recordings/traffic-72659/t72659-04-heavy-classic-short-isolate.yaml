name: t72659-04-heavy-classic-short-isolate
description: "A classic queue on 4.2.5 with heavy traffic; fault: short-isolate for 6 s."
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
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 200/s
      body: 1kB
      stop: 24s
      confirms: true
      republish_unconfirmed: true
      watchdog: 3s
      heartbeat: 10s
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
      prefetch: 250
      heartbeat: 10s
chaos:
  - at: 5506ms
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
    for: 6s
settle: 20s
