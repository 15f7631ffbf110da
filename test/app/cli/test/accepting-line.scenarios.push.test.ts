// Promise: an `Accept` line allows the damage that was seen, where it was seen, and says which limit it drops.
import { expect, test } from 'vitest';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import { fileWith, perform } from '../captured.ts';

/** Prices expire by design. Jobs have a backlog too, but no TTL. */
const MARKET = `name: market
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs }, { name: prices, arguments: { x-message-ttl: 500 } }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 1/s, stop: 6s, confirms: true, republish_unconfirmed: true } }
  - { name: worker, consume: { queue: jobs, prefetch: 1, processing_time: 2s } }
  - { name: feed, publish: { routing_key: prices, rate: 1/s, stop: 6s, confirms: true, republish_unconfirmed: true } }
  - { name: board, consume: { queue: prices, prefetch: 1, processing_time: 3s } }
`;
const EXPIRING_JOBS = MARKET.replace('{ name: jobs }', '{ name: jobs, arguments: { x-message-ttl: 500 } }');
const addFault = (chaos: string): string => `${MARKET.replace('500', '600000')}chaos: [${chaos}]\n`;

async function check(setup: string, line: string) {
  const file = fileWith('market.yaml', setup + line);
  const { out } = await perform(['test', file, '--json', '--no-remedies', '--seeds', '1']);
  const { status, accept, story } = (JSON.parse(out) as TestReport).files[0]!.cases[0]!;
  return { status, line: accept!, warning: story?.accept_warning };
}

test.each(['guarantee: exactly_once', 'dropped: 0', 'survives: any_node, accept: [too_few_nodes, risk]'])(
  'the line for { %s } allows drops in no other queue',
  async (written) => {
    const { line } = await check(MARKET, `expect: { ${written} }`);
    expect(line).toContain('queues: { prices: { dropped: "< ');
    expect((await check(MARKET, line)).status).toBe('passed');
    expect((await check(EXPIRING_JOBS, line)).status).toBe('failed');
  },
);

test.each([
  ['guarantee: exactly_once', /duplicates: 0/],
  [
    'guarantee: exactly_once, other_damage: any',
    /lost: 0, dropped: "< \d+", stuck: 0, parked: 0, duplicates: 0/,
  ],
])(
  'the line for { %s } keeps the rest of the guarantee, and says that it drops it',
  async (written, kept) => {
    const { line, warning } = await check(MARKET, `expect: { ${written} }`);
    expect(line).toMatch(kept);
    expect(warning).toMatch(/despite dropped messages.*drops guarantee: exactly_once/);
  },
);

test('duplicates leave at_least_once, and stay forbidden for the other consumers', async () => {
  const setup = addFault('{ at: 4500ms, reset_client: worker }');
  const { line } = await check(setup, 'expect: { guarantee: exactly_once }');
  expect(line).toMatch(
    /guarantee: at_least_once, duplicates: "< \d+", workloads: \{ board: \{ duplicates: 0/,
  );
  expect((await check(setup, line)).status).toBe('passed');
});

test('a line that keeps at_least_once also accepts the idle consumer that this guarantee would fail on', async () => {
  const setup = addFault('{ at: 4500ms, reset_client: worker }')
    .replace('queues: [', 'queues: [{ name: refunds }, ')
    .replace('chaos:', '  - { name: clerk, consume: { queue: refunds } }\nchaos:');
  const { line } = await check(setup, 'expect: { guarantee: exactly_once }');
  expect(line).toMatch(/guarantee: at_least_once.*idle_consumer/);
  expect((await check(setup, line)).status).toBe('passed');
});
