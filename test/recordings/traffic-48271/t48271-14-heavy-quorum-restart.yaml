name: t48271-14-heavy-quorum-restart
description: "A quorum queue on 3.13.7 with heavy traffic; fault: restart for 9 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: pause_minority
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
        - rabbit2
        - rabbit1
      rate: 200/s
      body: 1kB
      stop: 27s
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
      prefetch: 250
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
  - at: 5297ms
    rabbitmqctl: stop
    on: rabbit3
  - at: 14297ms
    start: rabbit3
settle: 20s
