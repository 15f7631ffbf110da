name: t31847-06-heavy-classic-restart
description: "A classic queue on 4.2.5 with heavy traffic; fault: restart for 9 s."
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
      stop: 27s
      confirms: true
      republish_unconfirmed: true
      watchdog: 8s
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 20
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 250
      heartbeat: 60s
chaos:
  - at: 5239ms
    rabbitmqctl: stop
    on: rabbit3
  - at: 14239ms
    start: rabbit3
settle: 20s
