name: p58340-01-mqtt-kill
description: "mqtt on 4.2.5, AMQP 0-9-1 publisher, classic session; kill of the node of: publisher, consumer."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
workloads:
  - name: shop
    publish:
      exchange: amq.topic
      routing_key: orders
      confirms: true
      heartbeat: 5s
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 31s
  - name: warehouse
    consume:
      protocol: mqtt
      topic: orders
      clean_session: false
      keepalive: 5s
      qos: 1
      will:
        topic: gone/warehouse
      via:
        - rabbit3
        - rabbit2
        - rabbit1
  - name: watcher
    consume:
      protocol: mqtt
      topic: gone/#
      keepalive: 5s
      via:
        - rabbit1
chaos:
  - at: 5511ms
    kill: rabbit3
  - at: 15511ms
    start: rabbit3
settle: 6s
