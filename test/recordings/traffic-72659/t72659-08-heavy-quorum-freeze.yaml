name: t72659-08-heavy-quorum-freeze
description: "A quorum queue on 4.2.5 with heavy traffic; fault: freeze for 23 s."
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
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 200/s
      body: 1kB
      stop: 41s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 250
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 250
      heartbeat: 60s
chaos:
  - at: 5043ms
    freeze: rabbit3
    for: 23s
settle: 20s
