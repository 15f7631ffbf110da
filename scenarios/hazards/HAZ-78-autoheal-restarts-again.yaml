# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-78-autoheal-restarts-again
description: >-
  HAZ-78. A partition isolates rabbit1 for 16 s, and its links are restored one at a time. Autoheal first mistakes
  rabbit3 for the isolated node and restarts it, and then restarts rabbit1. By then rabbit3 has reconnected both sides,
  so rabbit2 never clears its list of partitions (PAR-2). A minute later, autoheal restarts rabbit1 again and
  disconnects its clients (PAR-23). If rabbit3 coordinates the recovery, this repeats every minute until rabbit2 is
  restarted.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
timings: { reconnect: 200ms }
links: [{ between: all, latency: 30ms }]
queues:
  - { name: orders, declare_on: rabbit2, arguments: { x-queue-type: quorum } }

workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, stop: 100s, confirms: true } }
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 5/s, stop: 100s, confirms: true } }
  - { name: office, publish: { routing_key: orders, via: rabbit1, rate: 5/s, stop: 100s, confirms: true } }

chaos:
  - { at: 4s, cut: [rabbit1, rabbit3], for: 16s }
  - { at: 4s, cut: [rabbit1, rabbit2], for: 17s }
matrix:
  cluster_partition_handling: [autoheal, pause_minority]

expect:
  hazard:
    id: HAZ-78
    rule: PAR-2
    cells: { cluster_partition_handling: autoheal }
    shows:
      timeline: [{ event: node_restarting, node: rabbit1, after: 70s }]
  other_damage: any
