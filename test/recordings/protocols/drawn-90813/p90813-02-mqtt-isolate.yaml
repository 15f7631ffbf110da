name: p90813-02-mqtt-isolate
description: "mqtt on 3.13.7, AMQP 0-9-1 consumer, mirrored queue; isolate of the node of: publisher, consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
policies:
  - name: mirror
    pattern: orders|warehouse
    apply-to: queues
    definition:
      ha-mode: all
      ha-sync-mode: automatic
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
      clean_session: false
      session_expiry: 60m
      keepalive: 5s
      reconnect_when_refused: true
      qos: 1
      will:
        topic: gone/shop
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 56s
  - name: warehouse
    consume:
      queue: orders
      prefetch: 20
      heartbeat: 5s
      via:
        - rabbit1
        - rabbit3
        - rabbit2
  - name: watcher
    consume:
      protocol: mqtt
      topic: gone/#
      keepalive: 5s
      via:
        - rabbit2
chaos:
  - at: 5180ms
    partition:
      - - rabbit1
      - - rabbit3
        - rabbit2
    for: 20s
settle: 6s
