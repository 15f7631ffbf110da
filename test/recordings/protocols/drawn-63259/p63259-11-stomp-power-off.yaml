name: p63259-11-stomp-power-off
description: "stomp on 4.2.5, subscription; power-off of the node of: publisher, consumer."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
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
      stop: 53s
  - name: warehouse
    consume:
      protocol: stomp
      ack: client
      prefetch: 10
      heartbeat: 5s
      destination: /topic/orders
      via:
        - rabbit3
        - rabbit1
        - rabbit2
chaos:
  - at: 5335ms
    power_off: rabbit3
  - at: 37335ms
    start: rabbit3
settle: 6s
