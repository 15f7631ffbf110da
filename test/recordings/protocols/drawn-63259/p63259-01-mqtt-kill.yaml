name: p63259-01-mqtt-kill
description: "mqtt on 4.2.5, AMQP 0-9-1 publisher, clean QoS 0 session; kill of the node of: publisher, consumer."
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
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 10/s
      start: 2s
      stop: 31s
  - name: warehouse
    consume:
      protocol: mqtt
      topic: orders
      clean_session: true
      keepalive: 5s
      reconnect_when_refused: true
      qos: 0
      will:
        topic: gone/warehouse
      via:
        - rabbit1
        - rabbit2
        - rabbit3
  - name: watcher
    consume:
      protocol: mqtt
      topic: gone/#
      keepalive: 5s
      via:
        - rabbit3
chaos:
  - at: 5414ms
    kill: rabbit1
  - at: 15414ms
    start: rabbit1
settle: 6s
