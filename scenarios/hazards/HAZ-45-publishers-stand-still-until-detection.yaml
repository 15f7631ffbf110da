# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-45-publishers-stand-still-until-detection
description: >-
  HAZ-45. A mirror's node loses power, and every confirm waits for that mirror (MIR-47). The stall ends when the net
  tick detects the failure, after at most 1.25 times `net_ticktime` (NET-3). A lower `net_ticktime` shortens it.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 20s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, publish: { routing_key: ha.q, via: rabbit1, rate: 20/s, start: 1s, stop: 35s, confirms: true } }

chaos:
  - { at: 3s, power_off: rabbit2 }
settle: 5s
matrix:
  net_ticktime: [20s, 5s]

expect:
  hazard:
    id: HAZ-45
    rule: MIR-47
    cells: { net_ticktime: 20s }
    shows:
      availability: { longest_without_confirm: { min: 15 } }
  other_damage: any
