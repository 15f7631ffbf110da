# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-23-abrupt-close-drops-received-publishes
description: >-
  HAZ-23. A client writes a burst of messages, and its process ends without closing the connection. The broker has read
  some of them and not yet routed them, and the end of the connection overtakes them (BRK-37, OVR-2). A client that
  waits for its confirms loses nothing. Here it does so by ending two seconds later.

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
