# yaml-language-server: $schema=../scenario.schema.json
name: alternate-exchange
description: >-
  A message that matches no binding goes to the alternate exchange before it counts as unroutable (BRK-6). The
  alternate exchange can be set by argument or by policy. Here an operator adds such a policy for `audit` at runtime;
  until then, its messages are confirmed and discarded (HAZ-1). A mandatory message is not returned if the alternate
  exchange routes it.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
exchanges:
  - { name: orders, type: direct, durable: true, arguments: { alternate-exchange: unknown } }
  - { name: audit, type: topic, durable: true }
  - { name: unknown, type: fanout, durable: true }
queues:
  - { name: eu, durable: true }
  - { name: dead-ends, durable: true }
bindings:
  - { source: orders, destination: eu, routing_key: eu }
  - { source: unknown, destination: dead-ends }

workloads:
  - { name: shop, publish: { exchange: orders, routing_key: [eu, us], rate: 40/s, messages: 80, start: 1s, confirms: true, mandatory: true } }
  - { name: before, publish: { exchange: audit, routing_key: any.thing, rate: 20/s, messages: 20, start: 1s, confirms: true } }
  - { name: after, publish: { exchange: audit, routing_key: any.thing, rate: 20/s, messages: 20, start: 6s, confirms: true } }

chaos:
  - { at: 4s, rabbitmqctl: "set_policy lost-and-found ^audit$ '{\"alternate-exchange\":\"unknown\"}' --apply-to exchanges", on: rabbit2 }
settle: 8s

expect:
  messages: { published: 120, confirmed: 120, returned: 0, unroutable: 20 }
  workloads:
    before: { unroutable: 20 }
    after: { unroutable: 0 }
  queues:
    eu: { drained_deliveries: 40 }
    dead-ends: { drained_deliveries: 60 }
  timeline:
    - { event: operator, on: rabbit2, exit: 0, count: 1 }
