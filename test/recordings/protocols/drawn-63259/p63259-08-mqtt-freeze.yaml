name: p63259-08-mqtt-freeze
description: "mqtt on 4.2.5, quorum session; freeze of the node of: consumer."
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
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 10/s
      start: 2s
      stop: 48s
  - name: warehouse
    consume:
      protocol: mqtt
      topic: orders
      clean_session: false
      keepalive: 10s
      qos: 1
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
      start: 50s
  - name: late-rabbit2
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit2
      start: 50s
  - name: late-rabbit3
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit3
      start: 50s
chaos:
  - at: 5247ms
    freeze: rabbit3
    for: 27s
settle: 6s
