# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-56-vanished-client-keeps-its-locks
description: >-
  HAZ-56. A client's host freezes. Until the broker notices the missed heartbeats, the client keeps its connection, its
  exclusive consumer and its unacknowledged messages (BRK-48), and a second client is refused. A shorter heartbeat
  timeout lets the second client in sooner.
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: orders }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 10/s, start: 1s, stop: 50s, confirms: true } }
  - { name: first, consume: { queue: orders, exclusive: true, heartbeat: 10s, reconnect: never } }
  - { name: second, consume: { queue: orders, exclusive: true, start: 8s, reconnect: 1s } }

chaos:
  - { at: 5s, freeze_client: first }
settle: 10s
matrix:
  workloads.first.consume.heartbeat: [10s, 2s]

expect:
  hazard:
    id: HAZ-56
    rule: BRK-48
    cells: { workloads.first.consume.heartbeat: 10s }
    shows:
      availability: { longest_without_delivery: { min: 15 } }
  other_damage: any
