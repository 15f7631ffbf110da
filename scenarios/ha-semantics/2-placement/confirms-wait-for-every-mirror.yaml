# yaml-language-server: $schema=../../scenario.schema.json
name: confirms-wait-for-every-mirror
description: >-
  A message is confirmed only when every mirror has it, so one frozen mirror holds up the publisher.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
policies:
  - { name: ha, pattern: ^orders$, definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2, rabbit3] } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 18s, confirms: true } }
chaos:
  - { at: 4s, freeze: rabbit3, for: 10s }
settle: 5s
matrix:
  chaos.0.freeze: [rabbit3, rabbit4]
expect:
  accept: idle_fault    # rabbit4 has no mirror
  when:
    rabbit3: { outage: ">= 9s" }
    rabbit4: { outage: "< 2s" }
