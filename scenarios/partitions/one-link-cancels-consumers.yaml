# yaml-language-server: $schema=../scenario.schema.json
# Reported by a user: https://github.com/rabbitmq/rabbitmq-dotnet-client/issues/1915
name: one-link-cancels-consumers
description: >-
  The link between rabbit1 and rabbit2 is down for 100 s, while both can still reach rabbit3. No node is down or in
  the minority, and no client is disconnected. Yet the broker cancels every consumer whose classic queue is across
  that link (C4-11). One that ignores the cancellation receives nothing more until it is restarted
  (rabbitmq-dotnet-client issue 1915). The quorum queue consumer stalls during the partition, and then receives
  everything.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, type: classic, declare_on: rabbit1 }
  - { name: invoices, type: quorum, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: [orders, invoices], via: rabbit1, rate: 10/s, start: 1s, stop: 200s, confirms: true } }
  - { name: warehouse, consume: { client: java, queue: orders, via: rabbit2, prefetch: 10 } }
  - { name: billing, consume: { client: java, queue: invoices, via: rabbit2, prefetch: 10 } }

chaos:
  - { at: 20s, cut: [rabbit1, rabbit2], for: 100s }
settle: 20s

expect:
  messages: { confirmed_lost: 0 }
  workloads: { billing: { delivered: "> 990" }, warehouse: { delivered: "< 110" } }
  at:
    - { time: before_drain, clients: { warehouse: cancelled, billing: connected }, queues: { orders: { messages_ready: "> 880" }, invoices: { messages_ready: 0 } } }
  timeline:
    - { event: connection_lost, never: true }
    - { event: consumer_cancelled, workload: warehouse, count: 1 }
  stuck: any
  not_recovered: any
