# yaml-language-server: $schema=../scenario.schema.json
name: disk-alarm
description: >-
  The disk of rabbit1 fills up, and the publishers of the whole side are blocked (BRK-44). The monitor needs up to ten
  seconds to see that less than disk_free_limit is free, and as long to see that there is room again. rabbit2 has half a
  gigabyte free. That is enough until an operator raises its limit to 1 GB, which the monitor checks at once. When a
  node with an alarm goes down, its alarm ends.

nodes: [rabbit1, rabbit2]
disks: { rabbit2: { free: 500MB } }
queues:
  - { name: work, durable: true, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: work, via: rabbit1, rate: 10/s, start: 1s, stop: 80s, confirms: true, heartbeat: 10s } }

chaos:
  - { at: 5s, fill_disk: rabbit1, for: 20s }
  - { at: 50s, rabbitmqctl: set_disk_free_limit 1GB, on: rabbit2 }
  - { at: 60s, rabbitmqctl: stop_app, on: rabbit2 }
settle: 10s

expect:
  messages: { confirmed_lost: 0, unconfirmed_lost: 0 }
  at:
    - { time: 24s, clients: { shop: blocked } }
    - { time: 40s, clients: { shop: connected } }
    - { time: 58s, clients: { shop: blocked } }
    - { time: 65s, clients: { shop: connected } }
  timeline:
    - { event: alarm_set, node: rabbit1, resource: disk, count: 1, after: 5s, before: 15100ms }
    - { event: alarm_cleared, node: rabbit1, resource: disk, count: 1, after: 25s, before: 35100ms }
    - { event: alarm_set, node: rabbit2, resource: disk, count: 1, after: 50s, before: 53s }
    - { event: connection_blocked, workload: shop, count: 2 }
    - { event: connection_unblocked, workload: shop, count: 2 }
    - { event: connection_lost, workload: shop, never: true }
