# yaml-language-server: $schema=../scenario.schema.json
name: P-HAZ-07-shared-client-id
description: >-
  P-HAZ-7. Two devices connect with the same client ID. Each connection closes the other one, and both reconnect for as
  long as they run. Each clean start discards the messages that were waiting. With an ID for each, both stay connected.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - name: app
    publish: { protocol: mqtt, topic: commands, via: [rabbit3], rate: 5/s, start: 3s, stop: 10s }
  - name: first
    consume: { protocol: mqtt, topic: commands, client_id: device, processing_time: 400ms, via: [rabbit1] }
  - name: second
    consume: { protocol: mqtt, topic: commands, client_id: device, processing_time: 400ms, via: [rabbit2], start: 1s }
settle: 15s

matrix:
  workloads.second.consume.client_id: [device, other-device]

expect:
  hazard:
    id: P-HAZ-7
    rule: MQ-18
    cells: { workloads.second.consume.client_id: device }
    shows:
      workloads: { first: { longest_without_delivery: { min: 0.5 } } }
  other_damage: any
