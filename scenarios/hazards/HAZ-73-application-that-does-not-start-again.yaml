# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-73-application-that-does-not-start-again
description: >-
  HAZ-73. A cut ends just when its silence is noticed. rabbit1 has given up both other nodes, but one of them still
  believes in its connection. rabbit1 reaches the other one first, and their name servers agree. After that, rabbit1 no
  longer greets the node that kept its connection (NET-25). Nobody notices until the application on rabbit1 is stopped
  and started. The start hangs in global:sync, for good on Erlang/OTP 25.1 and newer (CLU-29). A restart of the whole
  node ends the trouble.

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
