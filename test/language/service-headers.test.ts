// The output of a service has the headers of its input, overridden by those under `publish.headers`.
import { expect, test } from 'vitest';
import { simulateResult } from './one-run.ts';

/** The messages in each queue behind a headers exchange, to which a service forwards six messages from the EU. */
function countRouted(headers: string): Record<string, number> {
  const { by_queue: byQueue } = simulateResult(`nodes: [mq1]
queues: [{ name: orders }, { name: eu }, { name: us }, { name: eu-express }]
bindings:
  - { source: amq.headers, destination: eu, arguments: { region: eu } }
  - { source: amq.headers, destination: us, arguments: { region: us } }
  - { source: amq.headers, destination: eu-express, arguments: { region: eu, express: true } }
workloads:
  - { name: shop, publish: { routing_key: orders, messages: 6, headers: { region: eu } } }
  - { name: sorter, service: { queue: orders, publish: { exchange: amq.headers, headers: ${headers} } } }
`);
  return Object.fromEntries(['eu', 'us', 'eu-express'].map((name) => [name, byQueue[name]?.published ?? 0]));
}

test.each([
  ['{}', { eu: 6, us: 0, 'eu-express': 0 }],
  ['{ express: true }', { eu: 6, us: 0, 'eu-express': 6 }],
  ['{ region: us }', { eu: 0, us: 6, 'eu-express': 0 }],
  ['[{ region: us }, { express: true }, {}]', { eu: 4, us: 2, 'eu-express': 2 }],
])('a service with the headers %s', (headers, expected) => {
  expect(countRouted(headers)).toEqual(expected);
});
