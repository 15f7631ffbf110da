name: p90813-12-stomp-restart
description: "stomp on 3.13.7, durable subscription; restart of the node of: consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
workloads:
  - name: shop
    publish:
      protocol: stomp
      destination: /topic/orders
      receipts: false
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 31s
  - name: warehouse
    consume:
      protocol: stomp
      ack: client-individual
      prefetch: 10
      heartbeat: 5s
      destination: /topic/orders
      durable: true
      via:
        - rabbit2
        - rabbit3
        - rabbit1
chaos:
  - at: 5482ms
    rabbitmqctl: stop
    on: rabbit2
  - at: 15482ms
    start: rabbit2
settle: 6s
