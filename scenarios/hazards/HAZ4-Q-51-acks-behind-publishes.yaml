# yaml-language-server: $schema=../scenario.schema.json
name: HAZ4-Q-51-acks-behind-publishes
description: >-
  HAZ4-Q-51. A service consumes orders and publishes an invoice for each on the same channel. The node of the invoice
  queue is killed. With 32 publishes outstanding, the channel stops reading (QQ-14), so the acks are stuck behind them
  and the orders stay in their queue. This does not happen if the invoice queue stays available, or if invoices use a
  separate connection.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: invoices, declare_on: rabbit4, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 1 } }
  - { name: archive, declare_on: rabbit1, arguments: { x-queue-type: quorum } }

workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit1, rate: 50/s, start: 1s, stop: 20s, confirms: true } }
  - { name: billing, service: { queue: orders, via: rabbit2, prefetch: 100, publish: { routing_key: invoices } } }

chaos:
  - { at: 5s, kill: rabbit4 }
  - { at: 30s, start: rabbit4 }
settle: 20s
matrix:
  workloads.billing.service.publish.routing_key: [invoices, archive]

expect:
  hazard:
    id: HAZ4-Q-51
    rule: QQ-14
    cells: { workloads.billing.service.publish.routing_key: invoices }
    shows:
      at: [{ time: 20s, queues: { orders: { messages_unacknowledged: "> 50" } } }]
  other_damage: any
