name: p90813-07-mqtt-restart
description: "mqtt on 4.2.5, classic session; restart of the node of: consumer."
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
      keepalive: 5s
      qos: 1
      via:
        - rabbit2
        - rabbit1
        - rabbit3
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
  - at: 5738ms
    rabbitmqctl: stop
    on: rabbit2
  - at: 14738ms
    start: rabbit2
settle: 6s
