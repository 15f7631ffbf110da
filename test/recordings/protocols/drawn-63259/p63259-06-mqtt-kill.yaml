name: p63259-06-mqtt-kill
description: "mqtt on 4.2.5, AMQP 0-9-1 consumer, classic queue; kill of the node of: publisher, consumer."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
queues:
  - name: orders
    type: classic
    declare_on: rabbit2
bindings:
  - source: amq.topic
    destination: orders
    routing_key: orders
workloads:
  - name: shop
    publish:
      protocol: mqtt5
      topic: orders
      clean_session: true
      keepalive: 5s
      reconnect_when_refused: true
      qos: 1
      will:
        topic: gone/shop
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 36s
  - name: warehouse
    consume:
      queue: orders
      prefetch: 20
      heartbeat: 5s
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
chaos:
  - at: 5065ms
    kill: rabbit3
  - at: 20065ms
    start: rabbit3
settle: 6s
