name: p63259-03-mqtt-freeze
description: "mqtt on 4.2.5, classic session; freeze of the node of: publisher."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
workloads:
  - name: shop
    publish:
      protocol: mqtt
      topic: orders
      clean_session: true
      keepalive: 5s
      reconnect_when_refused: true
      qos: 1
      will:
        topic: gone/shop
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 45s
  - name: warehouse
    consume:
      protocol: mqtt
      topic: orders
      clean_session: false
      keepalive: 5s
      reconnect_when_refused: true
      qos: 1
      will:
        topic: gone/warehouse
      via:
        - rabbit1
        - rabbit3
        - rabbit2
  - name: watcher
    consume:
      protocol: mqtt
      topic: gone/#
      keepalive: 5s
      via:
        - rabbit1
chaos:
  - at: 5202ms
    freeze: rabbit2
    for: 24s
settle: 6s
