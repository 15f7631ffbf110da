name: f9303-24-quorum-kill
description: "A quorum queue on 4.1.3, pause_minority, net_ticktime 60 s; fault: kill for 14 s."
rabbitmq: 4.1.3
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
cluster_partition_handling: pause_minority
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
      rate: 5/s
      stop: 39s
      confirms: false
      heartbeat: 5s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      heartbeat: 5s
      declare:
        durable: true
        arguments:
          x-queue-type: quorum
chaos:
  - at: 4909ms
    kill: rabbit1
    for: 14s
settle: 20s
