name: p58340-07-mqtt-restart
description: "mqtt on 3.13.7, persistent QoS 0 session; restart of the node of: publisher, consumer."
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
      protocol: mqtt
      topic: orders
      clean_session: false
      keepalive: 5s
      reconnect_when_refused: true
      qos: 1
      retain: true
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 30s
  - name: warehouse
    consume:
      protocol: mqtt5
      topic: orders
      clean_session: false
      session_expiry: 60m
      keepalive: 10s
      reconnect_when_refused: true
      qos: 0
      via:
        - rabbit1
        - rabbit3
        - rabbit2
  - name: late-rabbit1
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit1
      start: 32s
  - name: late-rabbit2
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit2
      start: 32s
  - name: late-rabbit3
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit3
      start: 32s
chaos:
  - at: 5975ms
    rabbitmqctl: stop
    on: rabbit1
  - at: 14975ms
    start: rabbit1
settle: 6s
