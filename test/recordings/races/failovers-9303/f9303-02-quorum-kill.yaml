name: f9303-02-quorum-kill
description: "A quorum queue on 3.10.8, autoheal, net_ticktime 10 s; fault: kill for 19 s."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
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
        - rabbit2
        - rabbit3
      rate: 10/s
      stop: 44s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 10s
  - name: warehouse
    consume:
      queue: orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
      heartbeat: 10s
      declare:
        durable: true
        arguments:
          x-queue-type: quorum
      processing_time: 50ms
chaos:
  - at: 4481ms
    kill: rabbit3
    for: 19s
settle: 20s
