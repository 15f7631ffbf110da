# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-04-refused-while-the-session-is-down
description: >-
  P-HAZ-4. A persistent session is a classic queue, and its node is killed. An MQTT 5 publisher gets an error for each
  message, and MQTT.js does not send it again. An application that publishes it again loses nothing.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - name: app
    publish: { protocol: mqtt5, republish_unconfirmed: false, topic: commands, via: [rabbit2], rate: 5/s, start: 2s, stop: 40s }
  - name: device
    consume: { protocol: mqtt, clean_session: false, reconnect_when_refused: true, topic: commands, via: [rabbit1, rabbit3] }
chaos:
  - { at: 10100ms, kill: rabbit1 }
  - { at: 15s, start: rabbit1 }

matrix:
  workloads.app.publish.republish_unconfirmed: [false, true]

expect:
  hazard: { id: P-HAZ-4, rule: MQ-6, outcome: lost, cells: { workloads.app.publish.republish_unconfirmed: false } }
  other_damage: any
