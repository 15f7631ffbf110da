name: f9303-06-quorum-one-way
description: "A quorum queue on 3.12.13, pause_minority, net_ticktime 60 s; fault: one-way for 85 s."
rabbitmq: 3.12.13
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
      stop: 110s
      confirms: true
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      declare:
        durable: true
        arguments:
          x-queue-type: quorum
chaos:
  - at: 4352ms
    cut_one_way:
      - rabbit3
      - rabbit2
    for: 85s
settle: 20s
