name: p90813-01-mqtt-kill
description: "mqtt on 4.2.5, AMQP 0-9-1 publisher, clean QoS 0 session; kill of the node of: consumer."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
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
        - rabbit3
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 31s
  - name: warehouse
    consume:
      protocol: mqtt5
      topic: orders
      clean_session: true
      keepalive: 10s
      qos: 0
      via:
        - rabbit2
        - rabbit1
        - rabbit3
chaos:
  - at: 5891ms
    kill: rabbit2
  - at: 15891ms
    start: rabbit2
settle: 6s
