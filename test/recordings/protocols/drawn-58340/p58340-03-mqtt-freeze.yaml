name: p58340-03-mqtt-freeze
description: "mqtt on 3.13.7, mirrored session; freeze of the node of: publisher."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: ignore
policies:
  - name: mirror
    pattern: orders|warehouse
    apply-to: queues
    definition:
      ha-mode: all
      ha-sync-mode: automatic
workloads:
  - name: shop
    publish:
      protocol: mqtt
      topic: orders
      clean_session: true
      keepalive: 10s
      qos: 1
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 10/s
      start: 2s
      stop: 43s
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
        - rabbit2
        - rabbit1
        - rabbit3
chaos:
  - at: 5467ms
    freeze: rabbit3
    for: 22s
settle: 6s
