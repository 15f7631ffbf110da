name: p58340-04-mqtt-restart
description: "mqtt on 4.2.5, clean QoS 0 session; restart of the node of: consumer."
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
      keepalive: 10s
      qos: 0
      retain: true
      will:
        topic: gone/shop
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 10/s
      start: 2s
      stop: 35s
  - name: warehouse
    consume:
      protocol: mqtt5
      topic: orders
      clean_session: true
      keepalive: 5s
      qos: 0
      will:
        topic: gone/warehouse
      via:
        - rabbit3
        - rabbit1
        - rabbit2
  - name: watcher
    consume:
      protocol: mqtt
      topic: gone/#
      keepalive: 5s
      via:
        - rabbit2
  - name: late-rabbit1
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit1
      start: 37s
  - name: late-rabbit2
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit2
      start: 37s
  - name: late-rabbit3
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit3
      start: 37s
chaos:
  - at: 5855ms
    rabbitmqctl: stop
    on: rabbit3
  - at: 19855ms
    start: rabbit3
settle: 6s
