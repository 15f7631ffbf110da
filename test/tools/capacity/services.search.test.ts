// Promise: a backlog is followed through the services that pass it on.
import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/inputs/load.ts';
import { capacity } from '../../../sim/tools/capacity/capacity.ts';
import { simulate } from '../../simulation.ts';

/** As written, the consumers are away for the first minute. */
const buildChain = ({
  van = 'processing_time: 100ms',
  output = 'routing_key: parcels',
  parcels = '',
  spare = '',
} = {}) =>
  parseScenario(`name: depot
rabbitmq: "4.2"
nodes: [mq1]
memory: 2GiB
disk: 5GiB
queues: [{ name: orders }, { name: boxes }, { name: parcels, ${parcels} }, { name: spare, ${spare} }, { name: letters }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, body: 1kB, stop: 150s, confirms: true } }
  - { name: picker, service: { queue: orders, start: 60s, prefetch: 10, processing_time: 50ms, publish: { routing_key: boxes } } }
  - { name: packer, service: { queue: boxes, prefetch: 10, processing_time: 10ms, publish: { ${output} } } }
  - { name: van, consume: { queue: parcels, prefetch: 10, ${van} } }
  - { name: bike, consume: { queue: letters, prefetch: 10, processing_time: 10ms } }`);

const ask = (keys: Parameters<typeof buildChain>[0], drainWithin = '1h', consumersAway = '1m') =>
  capacity({ cluster: buildChain(keys), consumersAway, drainWithin }, { jobs: 1 });

test.each([
  {},
  { van: 'processing_time: 400ms, concurrency: 4' },
  { van: 'processing_time: 200ms', output: 'routing_key: [parcels, letters]' },
])('with %j, the last consumer catches up when it does in a plain run', async (keys) => {
  const { data, passed } = await ask(keys);
  const [last] = data.catch_up;
  expect([passed, last!.queues]).toEqual([true, ['parcels']]);
  const { nodes, bin_seconds: binS } = simulate(buildChain(keys)).result.services!;
  const counts = nodes.find(({ name }) => name === 'van')!.processed_counts;
  let processed = 0;
  const level = counts.findIndex(
    (count, nth) => (processed += count) > 0 && processed >= nth * binS * last!.published_per_second,
  );
  expect(last!.seconds).toBeCloseTo(level * binS - 60, -1);
});

test('a last consumer that is too slow never catches up', async () => {
  const { answer, data } = await ask({ van: 'processing_time: 400ms' });
  expect(answer.kind).toBe('behind');
  expect(data.catch_up).toMatchObject([{ queues: ['parcels'], seconds: null, needed: { consumers: 3 } }]);
});

test('the advice covers each stage that misses the deadline', async () => {
  expect((await ask({}, '15s')).answer.do_this?.sentence).toBe(
    'Run 3 consumers on "parcels" and 2 consumers on "orders".',
  );
});

test.each([
  ['x-max-length: 150', false],
  ['x-max-length: 250', true],
  ['x-message-ttl: 15000', false],
  ['x-message-ttl: 25000', true],
])('with %s further down, the verdict agrees with a plain run', async (limit, holds) => {
  const keys = { parcels: `arguments: { ${limit} }` };
  expect(simulate(buildChain(keys)).result.scorecard.dropped === 0).toBe(holds);
  expect((await ask(keys)).passed).toBe(holds);
});

test('outputs that are larger than the disk are no all-clear', async () => {
  expect((await ask({ output: 'routing_key: parcels, body: 1MB' }, '2h', '1h')).answer.kind).toBe('possible');
});

const delay = (limits: string, body = '1kB') => ({
  output: `routing_key: spare, body: ${body}`,
  spare: `arguments: { ${limits}, x-dead-letter-exchange: "", x-dead-letter-routing-key: parcels }`,
});

test.each([
  ['x-message-ttl: 2000', '1s', 'behind'],
  ['x-message-ttl: 600000', '1s', 'behind'],
  ['x-message-ttl: 2000', '100ms', 'survives'],
])('behind a delay queue with %s, a consumer that takes %s gets "%s"', async (limits, time, verdict) => {
  const { answer, data } = await ask({ ...delay(limits), van: `processing_time: ${time}` });
  expect(answer.kind).toBe(verdict);
  expect(data.catch_up).toMatchObject([{ queues: ['parcels'], published_per_second: 5, backlog: 300 }]);
});

test('a delay queue that may overflow, or fill the disk, is no all-clear', async () => {
  expect((await ask(delay('x-message-ttl: 2000, x-max-length: 20'))).answer.kind).toBe('not_checked');
  expect((await ask(delay('x-message-ttl: 3600000', '1MB'))).answer.kind).toBe('possible');
});

test.each(['spare', 'orders'])('outputs to "%s" cannot be followed, which is no all-clear', async (queue) => {
  const { answer, passed } = await ask({ output: `routing_key: ${queue}` });
  expect([answer.kind, passed]).toEqual(['not_checked', false]);
  expect(answer.caveats).toContainEqual(expect.stringContaining('What services publish to'));
});
