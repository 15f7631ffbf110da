name: p58340-11-stomp-kill
description: "stomp on 3.13.7, durable subscription; kill of the node of: publisher, consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: pause_minority
workloads:
  - name: shop
    publish:
      protocol: stomp
      destination: /topic/orders
      receipts: true
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit3
        - rabbit1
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
  - at: 5173ms
    kill: rabbit2
  - at: 15173ms
    start: rabbit2
settle: 6s
