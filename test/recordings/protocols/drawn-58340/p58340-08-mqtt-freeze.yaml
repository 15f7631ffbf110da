name: p58340-08-mqtt-freeze
description: "mqtt on 4.2.5, clean QoS 1 session; freeze of the node of: consumer."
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
      clean_session: false
      keepalive: 10s
      reconnect_when_refused: true
      qos: 0
      retain: true
      will:
        topic: gone/shop
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 53s
  - name: warehouse
    consume:
      protocol: mqtt
      topic: orders
      clean_session: true
      keepalive: 5s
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
  - name: late-rabbit1
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit1
      start: 55s
  - name: late-rabbit2
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit2
      start: 55s
  - name: late-rabbit3
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit3
      start: 55s
chaos:
  - at: 5834ms
    freeze: rabbit2
    for: 32s
settle: 6s
