name: t72659-10-heavy-classic-kill
description: "A classic queue on 3.13.7 with heavy traffic; fault: kill for 14 s."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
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
      stop: 32s
      confirms: true
      republish_unconfirmed: true
      heartbeat: 10s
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
      prefetch: 20
      heartbeat: 60s
chaos:
  - at: 5083ms
    kill: rabbit3
  - at: 19083ms
    start: rabbit3
settle: 20s
