/** Small runs in which subscribers fare differently. */

const CLUSTER = 'name: services\nrabbitmq: "3.13"\nnodes: [a, b, c]\nnet_ticktime: 4s\n';

export const FAN_OUT = `${CLUSTER}exchanges: [{ name: sales, type: fanout }]
queues:
  - { name: bills, type: quorum, declare_on: b }
  - { name: index, declare_on: a, durable: false }
  - { name: stats, declare_on: c, arguments: { x-max-length: 5 } }
bindings: [{ source: sales, destination: bills }, { source: sales, destination: index }, { source: sales, destination: stats }]
workloads:
  - { name: till, publish: { exchange: sales, via: [a, b], rate: 2/s, stop: 40s, confirms: true, heartbeat: 4s } }
  - { name: app, publish: { exchange: sales, via: [a, c], rate: 1/s, stop: 40s, heartbeat: 4s } }
  - { name: biller, count: 2, consume: { queue: bills, via: [a, b], prefetch: 5, processing_time: 600ms, heartbeat: 4s } }
  - { name: indexer, consume: { queue: index, via: b } }
  - { name: counter, consume: { queue: stats, via: c, prefetch: 1, processing_time: 1s } }
chaos: [{ at: 10s, power_off: a, for: 20s }]
`;

export const STREAM_READERS = `${CLUSTER}queues: [{ name: log, type: stream, declare_on: a }]
workloads:
  - { name: app, publish: { routing_key: log, via: [a, b], rate: 3/s, stop: 30s, confirms: true } }
  - { name: auditor, count: 2, consume: { queue: log, via: [a, b], prefetch: 5 } }
  - { name: archiver, consume: { queue: log, via: c, prefetch: 5 } }
chaos: [{ at: 10s, kill: a, for: 5s }, { at: 20s, crash: auditor, for: 3s }]
`;

export const DEAD_LETTERS = `${CLUSTER}queues:
  - { name: jobs, type: quorum, arguments: { x-delivery-limit: 2, x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }
  - { name: failed }
  - { name: mails, declare_on: b }
workloads:
  - { name: api, publish: { routing_key: [jobs, mails], via: a, rate: 30/s, stop: 10s, confirms: true, persistent: false } }
  - { name: north, consume: { queue: jobs, via: b, poison: 10%, requeue: true, processing_time: 100ms } }
  - { name: south, consume: { queue: jobs, via: c, poison: 10%, requeue: true } }
  - { name: mailer, consume: { queue: mails, via: c, prefetch: 3, processing_time: 200ms } }
chaos: [{ at: 6s, kill: b, for: 2s }]
`;

export const CALLS = `${CLUSTER}queues: [{ name: quotes, type: quorum }]
workloads:
  - { name: web, rpc: { role: client, queue: quotes, via: a, rate: 2/s, stop: 30s, timeout: 2s } }
  - { name: pricer, rpc: { role: server, queue: quotes, via: b, processing_time: 400ms } }
chaos: [{ at: 5200ms, kill: b, for: 8s }]
`;

/** Most messages are redelivered several times and for several causes, in two queues. */
export const REDELIVERIES = `name: redeliveries
rabbitmq: "3.13"
nodes: [mq1]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: bills }, { name: mails }]
bindings: [{ source: events, destination: bills }, { source: events, destination: mails }]
workloads:
  - { name: till, publish: { exchange: events, rate: 10/s, stop: 3s, confirms: true } }
  - { name: biller, consume: { queue: bills, prefetch: 12, processing_time: 1s, fail: 10%, requeue: true } }
  - { name: mailer, count: 2, consume: { queue: mails, prefetch: 6, processing_time: 2s, fail: 10%, requeue: true } }
chaos:
  - { at: 4s, crash: biller, for: 1s }
  - { at: 5s, reset: mailer }
  - { at: 14s, crash: biller, for: 1s }
  - { at: 22s, kill: mq1, for: 2s }
`;

/** Orders are lost before "payment", so "shipping" never hears of them. "audit" gets both orders and payments. */
export const ORDER_CHAIN = `${CLUSTER}exchanges: [{ name: sold, type: fanout }, { name: paid, type: fanout }]
queues: [{ name: orders, declare_on: b, durable: false }, { name: parcels, declare_on: a }, { name: log, declare_on: a }]
bindings:
  - { source: sold, destination: orders }
  - { source: sold, destination: log }
  - { source: paid, destination: parcels }
  - { source: paid, destination: log }
workloads:
  - { name: shop, publish: { exchange: sold, via: a, rate: 3/s, stop: 15s, confirms: true } }
  - { name: payment, service: { queue: orders, via: a, publish: { exchange: paid } } }
  - { name: shipping, consume: { queue: parcels, via: a } }
  - { name: audit, consume: { queue: log, via: a } }
chaos: [{ at: 5200ms, kill: b, for: 5s }]
`;

/** A dependency's outage drops bookings at "charger", and a power failure loses others at "seats". */
export const TWO_FAULTS = `name: two-faults
rabbitmq: "4.2"
nodes: [a, b, c]
exchanges: [{ name: booked, type: fanout }]
queues: [{ name: charges, type: quorum }, { name: seats, declare_on: c }, { name: prints, type: quorum }, { name: texts, type: quorum }]
bindings: [{ source: booked, destination: charges }, { source: booked, destination: seats }]
workloads:
  - { name: desk, publish: { exchange: booked, rate: 2/s, stop: 36s, confirms: true, buffer: outbox } }
  - { name: charger, service: { queue: charges, prefetch: 5, retry: { attempts: 2, delay: 100ms }, publish: { routing_key: prints, confirms: true } } }
  - { name: printer, service: { queue: prints, prefetch: 5, publish: { routing_key: texts, confirms: true } } }
  - { name: texter, consume: { queue: texts, prefetch: 5 } }
  - { name: seater, consume: { queue: seats, prefetch: 2, processing_time: 700ms } }
chaos: [{ at: 3s, dependency_down: charger, for: 14s }, { at: 24s, power_off: c, for: 6s }]
`;
