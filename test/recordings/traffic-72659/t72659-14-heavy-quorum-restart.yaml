name: t72659-14-heavy-quorum-restart
description: "A quorum queue on 3.13.7 with heavy traffic; fault: restart for 12 s."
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
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 200/s
      body: 1kB
      stop: 30s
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
      heartbeat: 60s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 50
      heartbeat: 10s
chaos:
  - at: 5896ms
    rabbitmqctl: stop
    on: rabbit1
  - at: 17896ms
    start: rabbit1
settle: 20s
