# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-03-publisher-without-a-session
description: >-
  P-HAZ-3. An MQTT 5 publisher asks for a persistent session, and its node loses power. RabbitMQ keeps no session for
  a client without subscriptions, so MQTT.js discards its unacknowledged messages. After a clean start it sends them
  again.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: readings, type: quorum, declare_on: rabbit3 }
bindings:
  - { source: amq.topic, destination: readings, routing_key: "readings.#" }
workloads:
  - name: sensor
    publish: { protocol: mqtt5, clean_session: false, session_expiry: 1h, keepalive: 5s, via: [rabbit1, rabbit2], topic: readings/a, rate: 5/s, start: 2s, stop: 60s }
  - name: backend
    consume: { queue: readings, prefetch: 20, via: [rabbit3] }
chaos:
  - { at: 10100ms, power_off: rabbit1 }

matrix:
  workloads.sensor.publish.clean_session: [false, true]

expect:
  hazard: { id: P-HAZ-3, rule: MJ-4, outcome: lost, cells: { workloads.sensor.publish.clean_session: false } }
  other_damage: any
