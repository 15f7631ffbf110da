// The features of the library return what their commands print, with and without workers.
import path from 'node:path';
import { expect, test } from 'vitest';
import { commands, parseScenario, UsageError } from '../../../sim/app/api/index.ts';
import { hostWithWorkers } from '../../runs/in-process-workers.ts';
import { fileWith, perform } from '../cli/captured.ts';

const text = `name: shop
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2]
net_ticktime: 8s
queues: [{ name: orders, declare_on: rabbit2 }]
workloads: [{ name: web, publish: { routing_key: orders, via: rabbit1, rate: 1/s, confirms: true, stop: 20s } }]
chaos: [{ at: 5s, kill: rabbit2 }]
`;
const shop = fileWith('shop.yaml', text);
const log = path.join(import.meta.dirname, '../../tools/incident/logs/real/4.3-killed-twice.txt');

const printed = async (...args: readonly string[]): Promise<string> =>
  (await perform([...args, '--json'])).out;
const asLine = (data: object): string => `${JSON.stringify(data)}\n`;

test('upgrade on workers returns what the command prints without them', async () => {
  const { host, counts } = hostWithWorkers(2);
  const onWorkers = { host, jobs: 2 };
  const { data } = await commands.upgrade({ cluster: shop, to: '4.3' }, onWorkers);
  expect([counts.started, data.rehearsals.length > 1]).toEqual([2, true]);
  expect(asLine(data)).toBe(await printed('upgrade', shop, '--to', '4.3'));
});

test('compare on workers passes on its pairs in the order of their seeds', async () => {
  const { host, counts } = hostWithWorkers(2);
  const onWorkers = { host, jobs: 2 };
  let lines = '';
  const { same } = await commands.compare(
    {
      a: shop,
      b: shop,
      setB: { 'chaos.0.at': '9s' },
      seeds: 3,
      onComparison: (each) => (lines += asLine({ a: shop, b: shop, ...each })),
    },
    onWorkers,
  );
  expect([same, counts.started]).toEqual([false, 2]);
  expect(lines).toBe(await printed('compare', shop, shop, '--set-b', 'chaos.0.at=9s', '--seeds', '3'));
});

test('alerts without promtool does not pass, and hands over a test for each run', async () => {
  const rules = fileWith('rules.yml', 'groups: [{ name: g, rules: [{ alert: NodeDown, expr: up == 0 }] }]');
  const tests: string[] = [];
  const result = await commands.alerts(
    {
      rules: [rules],
      scenarios: [shop],
      set: { 'matrix.net_ticktime': '[8s, 12s]' },
      environment: { PATH: '/nowhere' },
      keepTests: () => ({ reserve: () => (each) => void tests.push(each) }),
    },
    { ...hostWithWorkers(2), jobs: undefined },
  );
  expect(result).toMatchObject({ passed: false, outcome: 'unchecked', hasPromtool: false });
  expect(tests.map((each) => each.includes('input_series'))).toEqual([true, true]);
});

test('find takes a loaded scenario, and tries its faults too', async () => {
  const cluster = parseScenario(text, { set: { rabbitmq: '"3.10"', 'workloads.web.publish.rate': '2/s' } });
  const { passed, data, findings } = await commands.find({
    cluster,
    budget: { experiments: 6 },
  });
  expect([passed, data.findings.length > 0]).toEqual([false, true]);
  expect(findings[0]).toMatchObject({ feature: 'find', kind: data.findings[0]!.kind, status: 'failed' });
  expect(findings.at(-1)).toMatchObject({ kind: 'budget_spent', status: 'skipped' });
  expect(data.covered.at(-1)).toEqual({ what: "the scenario's own faults", tried: 1, of: 1 });
});

test('incident returns a scenario and an answer, which --answer prints', async () => {
  const { data, answer, scenario } = await commands.incident({ logs: [log], simulate: false });
  expect(asLine(data)).toBe(await printed('incident', log, '--no-runs'));
  expect(parseScenario(scenario!).chaos).not.toEqual([]);
  const { out } = await perform(['incident', log, '--no-runs', '--answer', 'json']);
  expect(JSON.parse(out)).toMatchObject({ answer });
});

test('`test` reports a failed expectation and a wrong file, and skips the rest with bail', async () => {
  const failing = fileWith('failing.yaml', `${text}expect: { messages: { published: 0 } }\n`);
  const wrong = fileWith('wrong.yaml', 'name: wrong\nnodes: []\n');
  const { passed, files } = await commands.test({ files: [wrong, failing, shop], bail: 2 });
  expect(passed).toBe(false);
  const written = expect.objectContaining({ line: 8, message: expect.stringContaining('published = 0') });
  expect(files).toMatchObject([
    { problems: [{ line: 2 }], cases: [] },
    { cases: [{ status: 'failed', findings: expect.arrayContaining([written]) }] },
    { cases: [{ status: 'skipped' }] },
  ]);
});

test('init makes a scenario that check accepts, and check does not pass a missing file', async () => {
  const definitions = fileWith(
    'definitions.json',
    '{ "queues": [{ "name": "orders", "vhost": "/", "durable": true }] }',
  );
  const { scenario, caveats } = await commands.init({ definitions, nodes: 'a,b,c' });
  expect(caveats).toContainEqual(expect.stringContaining('is assumed'));
  const made = fileWith('made.yaml', scenario);
  expect(await commands.check({ files: [made] })).toMatchObject({ passed: true });
  expect(await commands.check({ files: [made, `${made}.missing`] })).toMatchObject({ passed: false });
});

test('export returns the text that the command prints, and a log for each node', async () => {
  const { files } = await commands.export({ scenario: shop, format: 'jepsen' });
  expect(files.map((file) => file.text)).toEqual([
    (await perform(['export', shop, '--format', 'jepsen'])).out,
  ]);
  const logs = await commands.export({ scenario: parseScenario(text), format: 'logs' });
  expect(logs.files.map(({ name }) => name)).toEqual(['rabbit@rabbit1.log', 'rabbit@rabbit2.log']);
});

test.each([
  ['an unknown version', () => commands.upgrade({ cluster: shop, to: '9.9' })],
  [
    'set for a loaded scenario',
    () => commands.upgrade({ cluster: parseScenario(text), to: '4.3', set: { seed: 2 } }),
  ],
  ['an empty budget', () => commands.find({ cluster: shop, budget: { experiments: 0 } })],
  ['no seeds', () => commands.compare({ a: shop, b: shop, seeds: 0 })],
  ['no rules', () => commands.alerts({ rules: [] })],
  ['a missing log', () => commands.incident({ logs: [`${log}.missing`] })],
])('a request with %s is rejected with UsageError', async (_, call) => {
  await expect(call()).rejects.toThrow(UsageError);
});
