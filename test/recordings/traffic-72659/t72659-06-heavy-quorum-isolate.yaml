name: t72659-06-heavy-quorum-isolate
description: "A quorum queue on 4.2.5 with heavy traffic; fault: isolate for 23 s."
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
      stop: 41s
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
      prefetch: 50
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 50
      heartbeat: 60s
chaos:
  - at: 5775ms
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
    for: 23s
settle: 20s
