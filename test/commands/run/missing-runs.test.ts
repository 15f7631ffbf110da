// Promise: a matrix recommends nothing without other lengths of its fault, or after Ctrl-C.
import { expect, test } from 'vitest';
import type { SetAnswer } from '../../../sim/analysis/result/answer.ts';
import { runScenarios } from '../../../sim/commands/run/run.ts';
import { measureInterruption } from '../../../sim/commands/run/missing-runs.ts';
import type { SeedSet } from '../../../sim/commands/run/seed-set.ts';
import { buildSweepReport } from '../../../sim/commands/run/sweep-report.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';

const SHELF = `name: shelf
rabbitmq: "4.2"
nodes: [ash]
queues: [{ name: crates, arguments: { x-max-length: 2 } }]
workloads:
  - { name: packer, publish: { routing_key: crates, rate: 2/s, stop: 10s, confirms: true } }
  - { name: driver, consume: { queue: crates, prefetch: 1, start: 10s } }
matrix: { queues.crates.arguments.x-max-length: [2, 50] }
`;
const calm = fileWith('calm.yaml', SHELF);
const faulty = fileWith('faulty.yaml', `${SHELF}chaos: [{ at: 12s, kill: ash, for: 2s }]\n`);

test('without other lengths of its fault, a matrix says how it ranks as written, and advises nothing', async () => {
  const out = (await perform(['run', faulty, '--no-remedies', '--seeds', '1'])).out.replaceAll(/\s+/g, ' ');
  expect(out).toMatch(/^INCONCLUSIVE Only the written \w+ ran.* As written: .*50 .* beats /);
  expect(out).not.toMatch(/\b(?:Use|Prefer) /);
  const json = await perform(['run', faulty, '--seeds', '2', '--answer', 'json']);
  const { table, do_this: advice } = (JSON.parse(json.out) as { answer: SetAnswer }).answer;
  expect([advice ?? null, table!.rows.map(({ role }) => role)]).toEqual([null, ['other', 'other']]);
});

test('a matrix without a fault recommends a configuration, unless it was interrupted', async () => {
  const sets: SeedSet[] = [];
  const listener = { onSet: (set: SeedSet) => void sets.push(set) };
  const { internal } = await runScenarios('run', { files: [calm], remedies: false }, { jobs: 1 }, listener);
  expect(internal.sweep!.answer.do_this?.sentence).toContain('50');
  const objection = measureInterruption([1, 1, 0].map((ended) => ({ ended, size: 1 })));
  const { answer } = buildSweepReport(internal.sweep!, sets, { objection });
  expect(answer).toMatchObject({ do_this: null, heading: expect.stringContaining('2 of 3 configurations') });
});
