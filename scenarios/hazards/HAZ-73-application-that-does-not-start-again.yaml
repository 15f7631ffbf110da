# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-73-application-that-does-not-start-again
description: >-
  HAZ-73. A partition heals just as it is detected. By then rabbit1 has declared both peers down, but one of them
  still considers its connection alive. Because rabbit1 synchronises its global name server with the other peer
  first, it skips the handshake with that one (NET-25). Nothing shows until the application on rabbit1 is restarted:
  startup hangs in `global:sync`, permanently before 3.10.9 (CLU-29). Restarting the whole node fixes it.
rabbitmq: "3.10"
seeds: 24
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 16s

chaos:
  - { at: 3s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 17s }
  - { at: 30s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 50s, rabbitmqctl: start_app, on: rabbit1 }
settle: 30s
matrix:
  chaos.1:
    - { at: 30s, rabbitmqctl: stop_app, on: rabbit1 }
    - { at: 30s, rolling_restart: [rabbit1] }

expect:
  hazard:
    id: HAZ-73
    rule: CLU-29
    cells: { chaos.1: { at: 30s, rabbitmqctl: stop_app, on: rabbit1 } }
    shows:
      at: [{ time: 75s, nodes: { rabbit1: booting } }]
      timeline: [{ event: waiting_for_global, node: rabbit1 }]
    sometimes: true
  other_damage: any
