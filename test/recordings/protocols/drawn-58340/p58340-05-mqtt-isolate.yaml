name: p58340-05-mqtt-isolate
description: "mqtt on 4.2.5, AMQP 0-9-1 publisher, quorum session; isolate of the node of: publisher, consumer."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
config:
  mqtt.durable_queue_type: quorum
workloads:
  - name: shop
    publish:
      exchange: amq.topic
      routing_key: orders
      confirms: false
      heartbeat: 5s
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 43s
  - name: warehouse
    consume:
      protocol: mqtt5
      topic: orders
      clean_session: false
      session_expiry: 60m
      keepalive: 5s
      reconnect_when_refused: true
      qos: 1
      will:
        topic: gone/warehouse
      via:
        - rabbit2
        - rabbit3
        - rabbit1
  - name: watcher
    consume:
      protocol: mqtt
      topic: gone/#
      keepalive: 5s
      via:
        - rabbit1
chaos:
  - at: 5047ms
    partition:
      - - rabbit2
      - - rabbit3
        - rabbit1
    for: 22s
settle: 6s
