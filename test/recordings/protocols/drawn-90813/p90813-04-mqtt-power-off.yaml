name: p90813-04-mqtt-power-off
description: "mqtt on 3.13.7, quorum session; power-off of the node of: consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
config:
  mqtt.durable_queue_type: quorum
workloads:
  - name: shop
    publish:
      protocol: mqtt
      topic: orders
      clean_session: true
      keepalive: 10s
      reconnect_when_refused: true
      qos: 1
      retain: true
      will:
        topic: gone/shop
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 50s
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
  - name: late-rabbit1
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit1
      start: 52s
  - name: late-rabbit2
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit2
      start: 52s
  - name: late-rabbit3
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit3
      start: 52s
chaos:
  - at: 5304ms
    power_off: rabbit1
  - at: 34304ms
    start: rabbit1
settle: 6s
