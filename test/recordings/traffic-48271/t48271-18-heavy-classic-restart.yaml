name: t48271-18-heavy-classic-restart
description: "A classic queue on 4.2.5 with heavy traffic; fault: restart for 13 s."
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
      stop: 31s
      confirms: true
      republish_unconfirmed: true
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
      prefetch: 250
      heartbeat: 60s
chaos:
  - at: 5724ms
    rabbitmqctl: stop
    on: rabbit2
  - at: 18724ms
    start: rabbit2
settle: 20s
