# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-02-missing-puback
description: >-
  P-HAZ-2. The node of a classic queue is killed. An MQTT 3.1.1 publisher reconnects to another node and sends a
  message again, which the queue cannot take. No PUBACK comes, and the publisher waits for ever. A quorum queue takes it.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: readings, type: classic, declare_on: rabbit1 }
bindings:
  - { source: amq.topic, destination: readings, routing_key: "readings.#" }
workloads:
  - name: sensor
    publish: { protocol: mqtt, via: [rabbit1, rabbit2], topic: readings/a, rate: 5/s, start: 2s, stop: 60s }
  - name: backend
    consume: { queue: readings, prefetch: 20, via: [rabbit3] }
chaos:
  - { at: 10100ms, kill: rabbit1 }
  - { at: 15s, start: rabbit1 }

matrix:
  queues.readings.type: [classic, quorum]

expect:
  hazard: { id: P-HAZ-2, rule: MQ-6, shows: { outage: "> 30s" }, cells: { queues.readings.type: classic } }
  other_damage: any
