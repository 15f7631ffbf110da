name: p63259-02-mqtt-isolate
description: "mqtt on 3.13.7, AMQP 0-9-1 consumer, quorum queue; isolate of the node of: publisher, consumer."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 10s
cluster_partition_handling: autoheal
queues:
  - name: orders
    type: quorum
    declare_on: rabbit2
bindings:
  - source: amq.topic
    destination: orders
    routing_key: orders
workloads:
  - name: shop
    publish:
      protocol: mqtt
      topic: orders
      clean_session: true
      keepalive: 5s
      qos: 1
      retain: true
      via:
        - rabbit3
        - rabbit1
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
        - rabbit3
        - rabbit1
        - rabbit2
  - name: late-rabbit1
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit1
      start: 58s
  - name: late-rabbit2
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit2
      start: 58s
  - name: late-rabbit3
    consume:
      protocol: mqtt
      topic: orders
      via:
        - rabbit3
      start: 58s
chaos:
  - at: 5247ms
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
    for: 20s
settle: 6s
