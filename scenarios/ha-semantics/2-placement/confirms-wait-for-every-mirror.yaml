# yaml-language-server: $schema=../../scenario.schema.json
name: confirms-wait-for-every-mirror
description: >-
  Even a transient message is confirmed only when every mirror has it, synchronised or not, so one frozen mirror
  holds up all publishers.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
queues:
  - { name: orders, declare_on: rabbit1 }    # has a backlog, so its mirrors are unsynchronised
  - { name: prices, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 24s, confirms: true } }
  - { name: feed, publish: { routing_key: prices, via: rabbit1, rate: 2/s, stop: 24s, confirms: true, persistent: false } }
  - { name: board, consume: { queue: prices, via: rabbit1, ack: auto } }
chaos:
  - { at: 1s, rabbitmqctl: 'set_policy ha . ''{"ha-mode":"nodes","ha-params":["rabbit1","rabbit2","rabbit3"]}''' }
  - { at: 10s, freeze: rabbit3, for: 10s }
settle: 5s
matrix:
  chaos.1.freeze: [rabbit2, rabbit3, rabbit4]
expect:
  parked: any
  accept: idle_fault    # rabbit4 has no mirror
  when:
    rabbit2: { availability: { longest_without_confirm: ">= 9s" } }
    rabbit3: { availability: { longest_without_confirm: ">= 9s" } }
    rabbit4: { outage: "< 2s" }
