name: t90517-14-heavy-quorum-restart
description: "A quorum queue on 3.13.7 with heavy traffic; fault: restart for 13 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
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
      stop: 31s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 60s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 250
      heartbeat: 10s
  - name: depot
    consume:
      queue: orders
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 20
      heartbeat: 60s
chaos:
  - at: 5702ms
    rabbitmqctl: stop
    on: rabbit1
  - at: 18702ms
    start: rabbit1
settle: 20s
