name: p90813-08-mqtt-freeze
description: "mqtt on 3.13.7, quorum session; freeze of the node of: consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
config:
  mqtt.durable_queue_type: quorum
workloads:
  - name: shop
    publish:
      protocol: mqtt5
      topic: orders
      clean_session: true
      keepalive: 10s
      qos: 1
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 10/s
      start: 2s
      stop: 48s
  - name: warehouse
    consume:
      protocol: mqtt5
      topic: orders
      clean_session: false
      session_expiry: 60m
      keepalive: 10s
      reconnect_when_refused: true
      qos: 1
      via:
        - rabbit1
        - rabbit2
        - rabbit3
chaos:
  - at: 5181ms
    freeze: rabbit1
    for: 27s
settle: 6s
