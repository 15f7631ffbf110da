name: p63259-07-mqtt-restart
description: "mqtt on 3.13.7, classic session; restart of the node of: consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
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
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 31s
  - name: warehouse
    consume:
      protocol: mqtt
      topic: orders
      clean_session: false
      keepalive: 10s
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
      start: 33s
  - name: late-rabbit2
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit2
      start: 33s
  - name: late-rabbit3
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit3
      start: 33s
chaos:
  - at: 5705ms
    rabbitmqctl: stop
    on: rabbit2
  - at: 15705ms
    start: rabbit2
settle: 6s
