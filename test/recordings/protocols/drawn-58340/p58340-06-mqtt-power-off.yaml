name: p58340-06-mqtt-power-off
description: "mqtt on 3.13.7, AMQP 0-9-1 consumer, mirrored queue; power-off of the node of: consumer, queue."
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
      qos: 0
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
        - rabbit2
        - rabbit1
        - rabbit3
chaos:
  - at: 5421ms
    power_off: rabbit2
  - at: 40421ms
    start: rabbit2
settle: 6s
