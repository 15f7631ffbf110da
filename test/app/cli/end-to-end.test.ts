// The command line with the real engine. A leader is killed, and a cluster is cut in two. The terminal, the JSON
// line, the trace and the report must agree.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { fileWith, inFolder, perform } from './captured.ts';

const cluster = `nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
policies:
  - { name: ha-all, pattern: "^ha\\\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.orders, durable: true, declare_on: rabbit1 }
workloads:
  - name: shop
    publish: { exchange: "", routing_key: ha.orders, via: rabbit1, rate: 50/s, start: 1s, stop: 40s, confirms: true }
  - name: warehouse
    consume: { queue: ha.orders, via: rabbit3, prefetch: 10, ack: manual, processing_time: 5ms }
`;
const killed = fileWith(
  'killed.yaml',
  `name: killed-leader
${cluster.replace('via: rabbit1', 'via: rabbit2')}chaos:
  - { at: 10s, kill: rabbit1 }
expect:
  other_damage: any
  messages: { confirmed_lost: 0 }
  timeline:
    - { event: queue_promoted, queue: ha.orders, count: 1 }
`,
);
const healed = fileWith(
  'healed.yaml',
  `name: autoheal-drops
cluster_partition_handling: autoheal
${cluster}chaos:
  - { at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 25s }
expect:
  messages: { confirmed_lost: 0 }
`,
);

/** remedies.search.push.test.ts covers the search for a fix, which would repeat each run dozens of times. */
const run = (args: readonly string[]) => perform(['run', ...args, '--no-remedies']);

function parseResults(out: string): readonly RunResult[] {
  return out
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as RunResult);
}

describe('a scenario with a killed leader', () => {
  test('a killed leader loses no confirmed message, and the story has the time of the scenario', async () => {
    const { code, out } = await run([killed, '--details']);
    expect(out).toMatch(/killed-leader, .*seed 1: ✓ .* held$/m);
    expect(out).toMatch(/^ *10\.\d{3} s {2}kill rabbit1$/m);
    expect(code).toBe(0);
  });

  test('the timeline has no events from the formation of the cluster', async () => {
    const [result] = parseResults((await run([killed, '--json'])).out);
    const nodesBefore = result?.timeline.filter(({ time, event }) => time < 10 && event.startsWith('node'));
    expect(nodesBefore).toEqual([]);
    expect(result?.timeline.some(({ event }) => event === 'queue_promoted')).toBe(true);
  });
});

describe('a scenario in which autoheal drops confirmed messages', () => {
  test('confirmed messages that autoheal drops fail the expectation, and the report shows their steps', async () => {
    const report = inFolder('healed.html');
    const { code, out } = await run([healed, '--report', report, '--details']);
    expect(code).toBe(1);
    const lost = /^lost +(\d+)/m.exec(out)?.[1];
    expect(Number(lost)).toBeGreaterThan(0);
    expect(out).toContain(`FAILED  ${healed}:17  expected confirmed_lost = 0, observed ${lost}`);
    expect(out).toMatch(/Autoheal\s+kept\s+\S+\s+side\s+and\s+restarted\s+rabbit1/);
    const html = readFileSync(report, 'utf8');
    expect(html).toContain('autoheal-drops');
    expect(html).toContain('publishes it to rabbit1');
  });
});

describe('the trace hash', () => {
  test('the trace hash is the same for the same scenario and seed, in any file, with or without a report', async () => {
    const moved = fileWith('moved.yaml', `${readFileSync(killed, 'utf8')}# the same\n`);
    const all = await run([killed, moved, '--json', '--report', inFolder('hash.html')]);
    const alone = await run([killed, '--json']);
    const hashes = [...parseResults(all.out), ...parseResults(alone.out)].map(({ trace_hash: hash }) => hash);
    expect(new Set(hashes).size).toBe(1);
    expect(hashes[0]).toMatch(/^[0-9a-f]{32}$/);
  });

  test('the trace hash differs from seed to seed', async () => {
    const results = parseResults((await run([killed, '--seeds', '3', '--json'])).out);
    expect(results.map(({ seed }) => seed)).toEqual([1, 2, 3]);
    expect(new Set(results.map(({ trace_hash: hash }) => hash)).size).toBe(3);
  });
});

test('--trace writes the records in the order of time', async () => {
  const file = inFolder('killed.ndjson');
  const [result] = parseResults((await run([killed, '--trace', file, '--json'])).out);
  const records = readFileSync(file, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as { time: string; record: string });
  const times = records.map(({ time }) => Number(time));
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(records.filter(({ record }) => record === 'published')).toHaveLength(
    result?.messages.publishes ?? 0,
  );
});

test.each([
  { limit: 'virtual_time=15s', said: 'limits.virtual_time = 15s' },
  { limit: 'messages=100', said: 'limits.messages = 100' },
  { limit: 'events=20k', said: 'limits.events = 20000' },
])('a run that reaches limits.$limit ends as unknown, and names the limit', async ({ limit, said }) => {
  const { code, out } = await run([killed, '--set', `limits.${limit}`]);
  expect(code).toBe(1);
  expect(out).toContain('INCONCLUSIVE');
  expect(out).toContain(said);
});

test('a fault that waits for an event that never comes fails the run', async () => {
  const row = '{ after: { event: node_paused, node: rabbit2 }, kill: rabbit3 }';
  const { code, out } = await run([killed, '--set', `chaos=[${row}]`]);
  expect(code).toBe(1);
  expect(out).toContain('expected { event: node_paused, node: rabbit2 } to start the step "');
  expect(out).toContain('observed never');
});

test('a repair that waits for an event that never comes is reported, and does not fail the run', async () => {
  const row = '{ after: { event: node_paused, node: rabbit2 }, start: rabbit1 }';
  const down = '{ at: 5s, kill: rabbit1 }';
  const { code, out } = await run([
    killed,
    '--set',
    `chaos=[${down}, ${row}]`,
    '--set',
    'expect={ other_damage: any, accept: idle_expectation }',
    '--details',
  ]);
  expect(code).toBe(0);
  expect(out).toContain('A step never ran (start rabbit1): it waits for node_paused rabbit2');
});
