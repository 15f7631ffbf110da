# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-01-puback-for-a-qos-0-subscriber
description: >-
  P-HAZ-1. A subscriber with QoS 0 is cut off. RabbitMQ acknowledges each message to the publisher and keeps none for
  the subscriber. With QoS 1, the persistent session keeps them.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - name: app
    publish: { protocol: mqtt, topic: commands, via: [rabbit2], rate: 5/s, start: 2s, stop: 40s }
  - name: device
    consume: { protocol: mqtt, clean_session: false, qos: 0, keepalive: 5s, topic: commands, via: [rabbit1] }
chaos:
  - { at: 10100ms, cut_clients: rabbit1, for: 20s }

matrix:
  workloads.device.consume.qos: [0, 1]

expect:
  hazard: { id: P-HAZ-1, rule: MQ-9, outcome: lost, cells: { workloads.device.consume.qos: 0 } }
  other_damage: any
