name: t31847-08-heavy-quorum-freeze
description: "A quorum queue on 4.2.5 with heavy traffic; fault: freeze for 32 s."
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
        - rabbit2
        - rabbit3
        - rabbit1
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
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 20
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 250
      heartbeat: 60s
chaos:
  - at: 5713ms
    freeze: rabbit2
    for: 32s
settle: 20s
