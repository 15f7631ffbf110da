# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-06-session-ends-with-its-messages
description: >-
  P-HAZ-6. A subscriber is cut off for longer than its session lasts. RabbitMQ deletes the queue of the session with
  the messages that it has acknowledged. A longer session expiry keeps them.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - name: app
    publish: { protocol: mqtt, topic: commands, via: [rabbit2], rate: 5/s, start: 2s, stop: 40s }
  - name: device
    consume: { protocol: mqtt5, clean_session: false, session_expiry: 5s, keepalive: 5s, topic: commands, via: [rabbit1] }
chaos:
  - { at: 10100ms, cut_clients: rabbit1, for: 20s }

matrix:
  workloads.device.consume.session_expiry: [5s, 1h]

expect:
  hazard: { id: P-HAZ-6, rule: MQ-4, outcome: lost, cells: { workloads.device.consume.session_expiry: 5s } }
  other_damage: any
