# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-23-abrupt-close-drops-received-publishes
description: >-
  HAZ-23. A client publishes a burst of messages and exits without closing its connection. The broker has read some that
  it has not yet routed, and the connection's exit overtakes them (BRK-37, OVR-2). A client that waits for its confirms,
  here by exiting 2 s later, loses nothing.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: orders }

workloads:
  - { name: burst, publish: { routing_key: orders, messages: 2000, start: 1s, reconnect: never, confirms: true } }

chaos:
  - { at: 1010ms, kill_client: burst }
settle: 5s
matrix:
  chaos.0.at: [1010ms, 3s]

expect:
  hazard:
    id: HAZ-23
    rule: BRK-37
    outcome: lost
    cells: { chaos.0.at: 1010ms }
  other_damage: any
