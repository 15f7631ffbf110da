# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-94-firewall-forgets-idle-connection
description: >-
  HAZ-94. A firewall between the clients and the broker forgets connections after four idle minutes (NET-30). The
  consumer has no heartbeats, and waits longer than that for its first message. The broker's deliveries no longer reach
  it, and it never finds out.

rabbitmq: "4.2"
nodes: [rabbit1]
links: [{ clients: { idle_timeout: 4m } }]
queues: [{ name: invoices, type: quorum }]

workloads:
  - { name: billing, publish: { routing_key: invoices, rate: 1/s, start: 5m, stop: 330s, confirms: true, heartbeat: 60s } }
  - { name: mailer, consume: { queue: invoices, prefetch: 10, heartbeat: 0s } }
matrix:
  workloads.mailer.consume.heartbeat: [0s, 60s]

expect:
  hazard:
    id: HAZ-94
    rule: NET-30
    cells: { workloads.mailer.consume.heartbeat: 0s }
    shows:
      availability: { longest_without_delivery: { min: 20 } }
  other_damage: any
