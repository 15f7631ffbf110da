name: t22-ends-of-messages
description: "Length limits, overflow modes, TTLs, queue expiry, dead-lettering and retry cycles."
nodes: [rabbit1]
exchanges:
  - { name: both, type: fanout, durable: true }
  - { name: morgue, type: fanout, durable: true }
queues:
  - { name: bytes, durable: true, arguments: { x-max-length-bytes: 2000 } }
  - { name: head, durable: true, arguments: { x-max-length: 10 } }
  - { name: refusing, durable: true, arguments: { x-max-length: 10, x-overflow: reject-publish } }
  - { name: roomy, durable: true }
  - { name: to-the-dead, durable: true, arguments: { x-max-length: 10, x-overflow: reject-publish-dlx, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead, durable: true }
  - { name: elected-head, durable: true, arguments: { x-queue-type: quorum, x-max-length: 10 } }
  - { name: elected-refusing, durable: true, arguments: { x-queue-type: quorum, x-max-length: 10, x-overflow: reject-publish } }
  - { name: forgotten, durable: true, arguments: { x-expires: 4000 } }
  - { name: looked-after, durable: true, arguments: { x-expires: 4000 } }
  - { name: consumed, durable: true, arguments: { x-expires: 4000 } }
  - { name: at-once, durable: true, arguments: { x-message-ttl: 0 } }
  - { name: soft.rejected, durable: true }
  - { name: soft.expired, durable: true, arguments: { x-message-ttl: 1000 } }
  - { name: soft.overfull, durable: true, arguments: { x-max-length: 10 } }
  - { name: graveyard, durable: true }
  - { name: work, durable: true, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: later } }
  - { name: later, durable: true, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
  - { name: spinning, durable: true, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: partner } }
  - { name: partner, durable: true, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: spinning } }
bindings:
  - { source: both, destination: refusing }
  - { source: both, destination: roomy }
  - { source: morgue, destination: graveyard }
policies:
  - { name: to-the-morgue, pattern: "^soft", definition: { dead-letter-exchange: morgue } }
workloads:
  - { name: a, publish: { routing_key: bytes, rate: 20/s, messages: 40, start: 1s, body: 100B, confirms: true } }
  - { name: b, publish: { routing_key: head, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: c, publish: { exchange: both, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: d, publish: { routing_key: to-the-dead, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: e, publish: { routing_key: elected-head, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: f, publish: { routing_key: elected-refusing, rate: 20/s, messages: 40, start: 1s, confirms: true } }
  - { name: keeper, publish: { routing_key: [forgotten, looked-after], rate: 20/s, messages: 160, start: 500ms, confirms: true } }
  - { name: quick, publish: { routing_key: at-once, rate: 10/s, messages: 40, start: 500ms, confirms: true } }
  - { name: visitor, consume: { queue: consumed, start: 1s, stop: 5s } }
  - { name: taker, consume: { queue: at-once, start: 2500ms, stop: 11s } }
  - { name: g, publish: { routing_key: soft.rejected, rate: 20/s, messages: 20, start: 1s, confirms: true } }
  - { name: h, publish: { routing_key: soft.expired, rate: 20/s, messages: 20, start: 1s, confirms: true } }
  - { name: i, publish: { routing_key: soft.overfull, rate: 20/s, messages: 20, start: 1s, confirms: true } }
  - { name: orders, publish: { routing_key: work, rate: 20/s, messages: 10, start: 1s, confirms: true } }
  - { name: circle, publish: { routing_key: spinning, rate: 20/s, messages: 10, start: 1s, confirms: true } }
  - { name: refuser, consume: { queue: soft.rejected, fail: 100%, start: 500ms } }
  - { name: failing, consume: { queue: work, fail: 100%, start: 500ms, stop: 6s } }
  - { name: repaired, consume: { queue: work, start: 6500ms } }
chaos:
  - { at: 1s, amqp: { queue.declare: { queue: looked-after, passive: true } } }
  - { at: 4s, amqp: { basic.get: { queue: looked-after } } }
  - { at: 6500ms, amqp: { queue.declare: { queue: looked-after, passive: true } } }
  - { at: 7s, amqp: { queue.declare: { queue: forgotten, passive: true } } }
  - { at: 8s, amqp: { queue.declare: { queue: consumed, passive: true } } }
settle: 4s
