// Promise: a queue without consumers is recognised under a new name by the settings that lead messages to it.
import { expect, test } from 'vitest';
import type { RunFlows } from '../../../sim/analysis/result/flows.ts';
import { createRenameTest } from '../../../sim/commands/test/renamed-owners.ts';
import { collectSettings } from '../../../sim/commands/test/settings.ts';
import { parseScenario } from '../../../sim/inputs/load.ts';

interface Setup {
  readonly queue: string;
  readonly vhost?: string;
  readonly exchange?: string;
  /** The number of bindings that lead to the queue. */
  readonly bindings?: number;
}

const NO_FLOWS: RunFlows = { published: [], consumers: [] };

function describeSetup({ queue, vhost = '/', exchange = 'dlx', bindings = 1 }: Setup) {
  const rows = Array.from(
    { length: bindings },
    (_, nth) => `{ vhost: ${vhost}, source: ${exchange}, destination: ${queue}, routing_key: k${nth} }`,
  );
  const scenario = parseScenario(`name: renamed
nodes: [a]
vhosts: [{ name: shop }]
exchanges: [{ name: ${exchange}, vhost: ${vhost}, type: direct }]
queues: [{ name: ${queue}, vhost: ${vhost} }]
bindings: [${rows.join()}]`);
  const name = vhost === '/' ? queue : `${vhost}/${queue}`;
  return { name, flows: NO_FLOWS, settings: collectSettings(scenario) };
}

function canBeRenamed(was: Setup, is: Partial<Setup>): boolean {
  const [before, after] = [describeSetup(was), describeSetup({ ...was, queue: 'parked', ...is })];
  return createRenameTest(before, after)('queues', before.name, after.name);
}

test.each<[string, Setup, Partial<Setup>]>([
  ['in another virtual host', { queue: 'dlq', vhost: 'shop' }, {}],
  ['together with its exchange', { queue: 'dlq', vhost: 'shop' }, { exchange: 'parking' }],
  ['from a name with spaces', { queue: 'dead letters' }, {}],
  ['among more bindings than a baseline stores', { queue: 'dlq', bindings: 1001 }, {}],
])('a queue can be renamed %s', (_, was, is) => {
  expect(canBeRenamed(was, is)).toBe(true);
});

test.each<[string, Setup, Partial<Setup>]>([
  ['nothing leads to either', { queue: 'spare', vhost: 'shop', bindings: 0 }, {}],
  ['only the former one was bound', { queue: 'dlq', vhost: 'shop' }, { bindings: 0 }],
])('a new queue is another one if %s', (_, was, is) => {
  expect(canBeRenamed(was, is)).toBe(false);
});
