# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-20-automatic-acks-lose-what-is-on-the-way
description: >-
  HAZ-20. With automatic acknowledgements, a message is removed as soon as the broker sends it (BRK-33). When the
  consumer is killed, all messages that are in transit or not yet processed are lost. With manual acknowledgements, they
  are requeued.
rabbitmq: "3.10"
nodes: [rabbit1]
links:
  - { clients: { latency: 20ms } }
queues:
  - { name: orders }

workloads:
  - { name: till, publish: { routing_key: orders, rate: 1000/s, messages: 2000, start: 500ms, confirms: true } }
  - { name: warehouse, consume: { queue: orders, ack: auto, reconnect: 2s } }

chaos:
  - { at: 1500ms, kill_client: warehouse }
settle: 5s
matrix:
  workloads.warehouse.consume.ack: [auto, manual]

expect:
  hazard:
    id: HAZ-20
    outcome: lost
    cells: { workloads.warehouse.consume.ack: auto }
  other_damage: any
