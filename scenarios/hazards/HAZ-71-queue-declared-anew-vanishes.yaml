# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-71-queue-declared-anew-vanishes
description: >-
  HAZ-71. Forty services each have a transient queue on a node that stops, and all redeclare their queues immediately. Both
  surviving nodes delete the failed node's queues by name, and the slower one deletes some of the new queues too (BRK-57).
  Their consumers are not notified, and requests become unroutable. Clients that reconnect a little later are safe.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]

workloads:
  - { name: service, count: 40, consume: { via: [rabbit1, rabbit2, rabbit3], queue: "reply-{n}", reconnect: 50ms, declare: { durable: false } } }
  - { name: caller, count: 40, publish: { routing_key: "reply-{n}", via: rabbit2, rate: 1/s, messages: 1, start: 10s, stop: 12s, confirms: true, mandatory: true } }

chaos:
  - { at: 3s, rabbitmqctl: stop, on: rabbit1 }
matrix:
  workloads.service.consume.reconnect: [50ms, 2s]

expect:
  hazard:
    id: HAZ-71
    rule: BRK-57
    cells: { workloads.service.consume.reconnect: 50ms }
    shows:
      messages: { returned: { min: 1 } }
    sometimes: true
  other_damage: any
