// `watership export --format openmetrics` writes what Prometheus would have scraped, in a form that promtool takes.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, inFolder, perform } from '../captured.ts';
import { spawnSync } from '../../../../bench/shared/processes.ts';

const SHOP = fileWith(
  'shop.yaml',
  `name: shop
nodes: [rabbit1, rabbit2]
queues: [{ name: 'a "b" \\c', declare_on: rabbit1 }]
workloads: [{ name: till, publish: { routing_key: 'a "b" \\c', via: rabbit1, rate: 1/s, stop: 2m } }]
chaos: [{ at: 30s, kill: rabbit2 }]
settle: 0s
`,
);
const START = ['--start', '2026-01-31T12:00:00+01:00'];

test('`export --format openmetrics` gives each sample its time and its target', async () => {
  const out = inFolder('shop.om');
  const ended = await perform(['export', SHOP, '--format', 'openmetrics', '--out', out, ...START]);
  expect(ended).toMatchObject({ code: 0, out: '' });
  const lines = readFileSync(out, 'utf8').split('\n');
  expect(lines.slice(-2)).toEqual(['# EOF', '']);
  const start = Date.parse('2026-01-31T11:00:00Z') / 1_000;
  const up = lines.filter((line) => line.startsWith('up{instance="rabbit2:15692",job="rabbitmq"}'));
  expect(up.map((line) => line.split(' ').slice(1).map(Number))).toEqual(
    [1, 1, 0, 0, 0, 0, 0, 0, 0].map((value, index) => [value, start + 15 * index]),
  );
  const queue = String.raw`{vhost="/",queue="a \"b\" \\c",instance="rabbit1:15692",job="rabbitmq-queues"}`;
  expect(lines).toContain(`rabbitmq_detailed_queue_messages${queue} 59 ${start + 60}`);
});

test('exported metrics end now if --start is missing', async () => {
  const { out } = await perform(['export', SHOP, '--format', 'openmetrics', '--interval', '1m']);
  const times = out
    .split('\n')
    .flatMap((line) => (line.startsWith('up{') ? [Number(line.split(' ').at(-1))] : []));
  expect(Math.abs(Math.max(...times) - Date.now() / 1_000)).toBeLessThan(60);
});

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

test.skipIf(!hasPromtool)('promtool makes blocks from exported metrics', async () => {
  const out = inFolder('blocks.om');
  await perform(['export', SHOP, '--format', 'openmetrics', '--out', out, ...START]);
  const made = spawnSync('promtool', ['tsdb', 'create-blocks-from', 'openmetrics', out, inFolder('blocks')], {
    encoding: 'utf8',
  });
  expect(made.stderr).toBe('');
  expect(made.status).toBe(0);
});

test.each([
  [['--interval', '5'], '--interval must be a duration from 100ms to 1h'],
  [['--start', '2026-02-31T12:00:00Z'], '--start must be a date with a time and a time zone'],
  [['--start', 'yesterday'], '--start must be a date with a time and a time zone'],
])('`export --format openmetrics` refuses %j', async (options, reason) => {
  const ended = await perform(['export', SHOP, '--format', 'openmetrics', ...options]);
  expect(ended.code).toBe(2);
  expect(ended.err).toContain(reason);
});

test('`export` refuses the options of openmetrics with another format', async () => {
  const ended = await perform(['export', SHOP, '--format', 'ndjson', '--interval', '5s']);
  expect(ended).toMatchObject({ code: 2, out: '' });
});
