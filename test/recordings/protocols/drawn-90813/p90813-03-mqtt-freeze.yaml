name: p90813-03-mqtt-freeze
description: "mqtt on 4.2.5, quorum session; freeze of the node of: publisher, consumer."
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
      clean_session: true
      keepalive: 5s
      reconnect_when_refused: true
      qos: 1
      retain: true
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 45s
  - name: warehouse
    consume:
      protocol: mqtt5
      topic: orders
      clean_session: false
      session_expiry: 60m
      keepalive: 10s
      qos: 1
      via:
        - rabbit3
        - rabbit1
        - rabbit2
  - name: late-rabbit1
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit1
      start: 47s
  - name: late-rabbit2
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit2
      start: 47s
  - name: late-rabbit3
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit3
      start: 47s
chaos:
  - at: 5102ms
    freeze: rabbit3
    for: 24s
settle: 6s
