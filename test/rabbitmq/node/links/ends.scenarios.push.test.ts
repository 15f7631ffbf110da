// What becomes of messages when a link is refused, stopped or orphaned. test/recordings/clauses/more has real runs.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

const readRecorded = (name: string): string =>
  readFileSync(`test/recordings/clauses/more/${name}.yaml`, 'utf8').replace(/^name: .*\n/, '');

const runInMinority = (release: string, cleanup: string) =>
  simulateResult(`rabbitmq: "${release}"
nodes: { a: { cluster: east }, b: { cluster: west }, c: { cluster: west }, d: { cluster: west } }
exchanges: [{ name: sales, type: fanout, cluster: [east, west] }]
queues: [{ name: jobs, cluster: west, declare_on: b }]
bindings: [{ source: sales, destination: jobs, cluster: west }]
policies: [{ name: fed, pattern: ^sales$, definition: { federation-upstream: origin }, cluster: west }]
parameters:
  - { component: federation-upstream, name: origin, cluster: west, value: { uri: "amqp://a", resource-cleanup-mode: ${cleanup} } }
workloads:
  - { name: shop, publish: { exchange: sales, via: a, start: 12s, messages: 5, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: b } }
chaos: [{ at: 7s, kill: [c, d], for: 10s }]
settle: 30s`);

test.each([
  ['4.3.3', 'default', 0],
  ['4.3.3', 'never', 5],
  ['4.3.2', 'default', 5],
])(
  'BRK-95: on %s with the cleanup mode %s, a minority gets %i of 5 messages',
  (release, cleanup, delivered) => {
    const { messages, scorecard } = runInMinority(release, cleanup);
    expect([messages.delivered, scorecard.lost]).toEqual([delivered, 5 - delivered]);
  },
);

test('BRK-96: after a healed partition, a shovel fails over with some seeds and not with others', () => {
  const text = readRecorded('l10-no-takeover-after-healed-partition');
  const listDeliveries = (scenario: string) =>
    new Set([1, 2, 3, 4].map((seed) => simulateResult(`seed: ${seed}\n${scenario}`).messages.delivered));
  expect(listDeliveries(text)).toEqual(new Set([0, 20]));
  expect(listDeliveries(text.replace('"4.2"', '"4.3"'))).toEqual(new Set([20]));
});

test.each([
  [1, 20],
  [2, 0],
])('BRK-97: a link that returns with max-hops %i drops %i messages of its backlog', (hops, lost) => {
  const text = readRecorded('l7-backlog-exceeds-lowered-hops').replace('"max-hops":1', `"max-hops":${hops}`);
  const { scorecard, causes } = simulateResult(text);
  expect(scorecard.lost).toBe(lost);
  expect(causes.map(({ rule }) => rule)).toEqual(lost === 0 ? [] : ['BRK-97']);
});

test.each([
  ['default', 5],
  ['never', 40],
])(
  'BRK-99: after a consumer timeout with the cleanup mode %s, %i of 40 messages arrive',
  (cleanup, arrived) => {
    const text = readRecorded('l9-closed-channel-deletes-upstream-queue').replace(
      'prefetch-count: 5',
      `prefetch-count: 5, resource-cleanup-mode: ${cleanup}`,
    );
    expect(simulateResult(text).messages.delivered_unique).toBe(arrived);
  },
);
