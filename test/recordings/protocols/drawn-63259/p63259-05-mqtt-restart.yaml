name: p63259-05-mqtt-restart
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
      republish_unconfirmed: true
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 10/s
      start: 2s
      stop: 31s
  - name: warehouse
    consume:
      protocol: mqtt
      topic: orders
      clean_session: false
      keepalive: 5s
      reconnect_when_refused: true
      qos: 0
      via:
        - rabbit3
        - rabbit1
        - rabbit2
chaos:
  - at: 5851ms
    rabbitmqctl: stop
    on: rabbit3
  - at: 15851ms
    start: rabbit3
settle: 6s
