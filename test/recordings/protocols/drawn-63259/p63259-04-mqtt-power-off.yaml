name: p63259-04-mqtt-power-off
description: "mqtt on 3.13.7, classic session; power-off of the node of: publisher, consumer."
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
      clean_session: true
      keepalive: 10s
      qos: 1
      retain: true
      via:
        - rabbit2
        - rabbit1
        - rabbit3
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
  - at: 5302ms
    power_off: rabbit2
  - at: 29302ms
    start: rabbit2
settle: 6s
