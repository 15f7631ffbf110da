// A headline counts within one row of the service graph.
import { expect, test } from 'vitest';
import { run } from '../analysis/facts/jobs/run-jobs.ts';

const PURGE_AUDIT = '{ at: 25s, amqp: { queue.purge: { queue: all } } }';
const PURGE_POST = '{ at: 25s, amqp: { queue.purge: { queue: letters } } }';

test.each([
  [[PURGE_AUDIT], /^40 of 40 messages .* "audit" processed them\.$/],
  [[PURGE_POST], /^20 of 20 messages .* "post" processed them\.$/],
  [[PURGE_AUDIT, PURGE_POST], /^40 of 40 .* "audit" processed them\. 1 other service was hit\.$/],
  [
    ['{ at: 5.5s, crash: till, for: 6s }', PURGE_POST],
    /^14 of 20 .* In all, "post" missed 20 of 20\. 3 other services were hit\.$/,
  ],
])('%j', (chaos, headline) => {
  const { answer } = run(`nodes: [oak]
exchanges: [{ name: bus, type: topic }]
queues: [{ name: orders }, { name: letters }, { name: all }]
bindings:
  - { source: bus, destination: orders, routing_key: sold }
  - { source: bus, destination: letters, routing_key: billed }
  - { source: bus, destination: all, routing_key: "#" }
workloads:
  - { name: till, publish: { exchange: bus, routing_key: sold, start: 1s, stop: 22s, rate: 1/s, confirms: true } }
  - { name: clerk, service: { queue: orders, publish: { exchange: bus, routing_key: billed, confirms: true } } }
  - { name: post, consume: { queue: letters, start: 26s } }
  - { name: audit, consume: { queue: all, start: 26s } }
chaos: [${chaos.join()}]`);
  expect(answer.statements[0]!.text).toMatch(headline);
});

test('parked poison messages are no reason for a total', () => {
  const { answer, scorecard } = run(`nodes: [oak]
queues: [{ name: orders, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }, { name: dead }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 2/s, stop: 30s, confirms: true } }
  - { name: clerk, consume: { queue: orders, poison: 30% } }
chaos: [{ at: 5.2s, crash: till, for: 6s }]`);
  expect(answer.problems.map(({ kind }) => kind)).toContain('parked');
  expect(scorecard.refused).toBeGreaterThan(0);
  expect(answer.statements[0]!.text).not.toContain('In all');
});
