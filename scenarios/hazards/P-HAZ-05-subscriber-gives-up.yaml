# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-05-subscriber-gives-up
description: >-
  P-HAZ-5. The node with the queue of a session stops. The subscriber connects to another node, which refuses it,
  and MQTT.js never tries again. With `reconnectOnConnackError` it returns when the node does.

rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - name: app
    publish: { protocol: mqtt5, republish_unconfirmed: true, topic: commands, via: [rabbit2], rate: 5/s, start: 2s, stop: 40s }
  - name: device
    consume: { protocol: mqtt, clean_session: false, reconnect_when_refused: false, topic: commands, via: [rabbit1, rabbit3] }
chaos:
  - { at: 10100ms, rabbitmqctl: stop, on: rabbit1 }
  - { at: 15s, start: rabbit1 }

matrix:
  workloads.device.consume.reconnect_when_refused: [false, true]

expect:
  hazard: { id: P-HAZ-5, rule: MQ-11, shows: { outage: "> 30s" }, cells: { workloads.device.consume.reconnect_when_refused: false } }
  other_damage: any
