// Promise: a pass says what it rests on, and `--vary-faults` also tries the other fault lengths of `run`.
import { expect, test } from 'vitest';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { engine, fileWith, perform } from '../captured.ts';
import { isTrial } from './setting.ts';

function writeScenario(fault: string, expected = 'lost: 0'): string {
  return fileWith(
    'varied.yaml',
    `name: varied\nnodes: [a, b, c]\nchaos: [{ at: 1s, ${fault} }]\nexpect: { ${expected} }\n`,
  );
}

async function readCase(file: string, options: readonly string[], runner = engine(() => ({}))) {
  const { code, out } = await perform(['test', file, '--json', ...options], { runner });
  return { code, ...(JSON.parse(out) as TestReport).files[0]!.cases[0]! };
}

test.each([
  { fault: 'partition: [a], for: 10s', options: [], notes: [] },
  { fault: 'partition: [a], for: 10s', options: ['--vary-faults'], notes: [] },

  { fault: 'kill: a', options: ['--vary-faults'], notes: [expect.stringContaining('no other fault length')] },
])('a pass of $fault with $options says what it rests on', async ({ fault, options, notes }) => {
  expect(await readCase(writeScenario(fault), options)).toMatchObject({ code: 0, notes });
});

test('a variation that breaks an expectation fails the test, with the command that repeats it', async () => {
  const file = writeScenario('partition: [a], for: 10s');
  const broken = { line: 4, path: ['expect', 'lost'], expected: 'lost = 0', observed: 3, held: false };
  const judgement = {
    checked: [{ ...broken, key: broken.expected }],
    failures: [broken],
    anyOf: [],
    sometimes: null,
    hazard: null,
  };
  const runner = engine((scenario) =>
    scenario.chaos[0]!.forUs! > 100_000_000 && !isTrial(scenario)
      ? { verdict: 'failed', failures: [broken], run: { judgement } }
      : {},
  );
  expect((await readCase(file, [], runner)).code).toBe(0);
  const { code, runs, varied_runs: varied, findings } = await readCase(file, ['--vary-faults'], runner);
  expect([code, runs.length]).toEqual([1, 5]);
  expect(varied!.filter(({ verdict }) => verdict === 'failed')).toMatchObject([{ fault: { seconds: 120 } }]);
  const { seed } = varied!.find(({ verdict }) => verdict === 'failed')!;
  expect(findings).toMatchObject([
    {
      message: expect.stringContaining('a partition of 120 s'),
      replay: expect.stringContaining(`--seed ${seed} --set chaos.0.for=120s`),
    },
  ]);
});

test('variations are only held to upper limits, not to the times and counts of the written fault', async () => {
  const file = writeScenario(
    'partition: [a], for: 10s',
    'lost: 0, duplicates: 4, timeline: [{ event: node_paused }]',
  );
  const seen: Scenario[] = [];
  await readCase(
    file,
    ['--vary-faults'],
    engine((scenario) => (seen.push(scenario), {})),
  );
  expect(seen.at(-1)!.expect).toMatchObject({ scorecard: [{ column: 'lost' }], timeline: [] });
});
