/** Two pipelines that share only their broker. With `ack: auto`, a crash of a service loses what it holds. */
export const TWO_PIPELINES = `
name: two-pipelines
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: orders }, { name: invoices }, { name: clicks }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 20s, confirms: true, buffer: outbox } }
  - { name: biller, service: { queue: orders, ack: auto, publish: { routing_key: invoices, confirms: true } } }
  - { name: ledger, count: 2, consume: { queue: invoices, prefetch: 5 } }
  - { name: site, publish: { routing_key: clicks, rate: 2/s, stop: 20s, confirms: true, buffer: outbox } }
  - { name: counter, consume: { queue: clicks, ack: auto } }
`;

/** "biller" loses 4 messages, and later "counter" loses 8. */
export const CRASHES = `
chaos:
  - { at: 2.3s, freeze_client: biller, for: 5s }
  - { at: 6.3s, crash: biller, for: 1s }
  - { at: 10.3s, freeze_client: counter, for: 5s }
  - { at: 14.3s, crash: counter, for: 1s }
`;
