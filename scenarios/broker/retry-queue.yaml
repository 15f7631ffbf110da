# yaml-language-server: $schema=../scenario.schema.json
name: retry-queue
description: >-
  In the usual delayed retry pattern, a rejected message is dead-lettered to a queue without consumers, expires there
  after 2 s and comes back (BRK-40). This cycle is allowed because it includes a rejection, and `x-death` counts the
  rounds. Queues `spinning` and `partner` dead-letter to each other by expiry alone, so the broker detects the cycle and
  drops confirmed messages (HAZ-74).
rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: work, durable: true, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: later } }
  - { name: later, durable: true, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
  - { name: spinning, durable: true, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: partner } }
  - { name: partner, durable: true, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: spinning } }

workloads:
  - { name: orders, publish: { routing_key: work, rate: 20/s, messages: 10, start: 1s, confirms: true } }
  - { name: circle, publish: { routing_key: spinning, rate: 20/s, messages: 10, start: 1s, confirms: true } }
  - { name: failing, consume: { queue: work, fail: 100%, start: 500ms, stop: 6s } }
  - { name: repaired, consume: { queue: work, start: 7s } }
settle: 12s

expect:
  messages: { published: 20, confirmed: 20, confirmed_lost: 10 }
  workloads:
    # At 1, 3 and 5 s, and then the fixed consumer at 7 s.
    failing: { delivered: 30 }
    repaired: { delivered: 10, acked: 10 }
    circle: { dead_lettered: 20, confirmed_lost: 10 }
  timeline:
    - { event: message_duplicated, queue: work, hazard: HAZ-34, rule: BRK-40, count: 10 }
    - { event: message_lost, hazard: HAZ-74, rule: BRK-40, count: 10 }
  other_damage: any
