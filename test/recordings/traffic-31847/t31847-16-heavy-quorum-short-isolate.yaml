name: t31847-16-heavy-quorum-short-isolate
description: "A quorum queue on 4.2.5 with heavy traffic; fault: short-isolate for 5 s."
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
  - name: shop
    publish:
      routing_key: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 200/s
      body: 1kB
      stop: 23s
      confirms: true
      republish_unconfirmed: true
      watchdog: 3s
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 50
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 20
      heartbeat: 10s
chaos:
  - at: 5309ms
    partition:
      - - rabbit1
      - - rabbit2
        - rabbit3
    for: 5s
settle: 20s
