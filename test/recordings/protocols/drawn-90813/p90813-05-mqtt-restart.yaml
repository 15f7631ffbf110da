name: p90813-05-mqtt-restart
description: "mqtt on 3.13.7, AMQP 0-9-1 publisher, persistent QoS 0 session; restart of the node of: consumer."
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
      exchange: amq.topic
      routing_key: orders
      confirms: true
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 35s
  - name: warehouse
    consume:
      protocol: mqtt5
      topic: orders
      clean_session: false
      session_expiry: 60m
      keepalive: 5s
      qos: 0
      will:
        topic: gone/warehouse
      via:
        - rabbit2
        - rabbit1
        - rabbit3
  - name: watcher
    consume:
      protocol: mqtt
      topic: gone/#
      keepalive: 5s
      via:
        - rabbit3
chaos:
  - at: 5238ms
    rabbitmqctl: stop
    on: rabbit2
  - at: 19238ms
    start: rabbit2
settle: 6s
