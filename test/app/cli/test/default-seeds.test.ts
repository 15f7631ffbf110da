// A check of a scenario with a fault has five seeds, unless the file or the caller says otherwise.
import { expect, test } from 'vitest';
import { verify } from '../../../../sim/app/api/verify.ts';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import { engine, fileWith, perform } from '../captured.ts';

const FAULT = 'chaos: [{ at: 1s, kill: a, for: 2s }]';
const write = (more: string, expected = 'lost: 0'): string =>
  fileWith(
    'seeds.yaml',
    `name: seeds
rabbitmq: "4.2"
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: api, publish: { routing_key: jobs, messages: 2, confirms: true } }]
expect: { ${expected} }
${more}`,
  );

test.each([
  ['', [], 1],
  [FAULT, [], 5],
  [`${FAULT}\nseeds: 1`, [], 1],
  [`${FAULT}\nseeds: 7`, [], 7],
  [FAULT, ['--seeds', '2'], 2],
])('"%s" with %j has %i seeds in `test` and `verify`', async (more, options, count) => {
  const file = write(more);
  const { out } = await perform(['test', file, '--json', ...options], { runner: engine(() => ({})) });
  expect((JSON.parse(out) as TestReport).files[0]!.cases[0]!.seeds.count).toBe(count);
  const { runs } = await verify(file, { fix: false, ...(options.length > 0 && { seeds: count }) });
  expect(runs).toBe(count);
});

test('a loss that spares the first seed fails the test', async () => {
  const failures = [{ line: 6, expected: 'lost = 0', observed: 3 }];
  const runner = engine((_, { seed }) => (seed === 4 ? { verdict: 'failed', failures } : {}));
  expect((await perform(['test', write(FAULT), '--no-remedies'], { runner })).code).toBe(1);
});

test('each cell of `survives` still runs once', async () => {
  const seeds: number[] = [];
  const runner = engine((_, { seed }) => (seeds.push(seed), {}));
  await perform(['test', write(FAULT, 'survives: any_node'), '--no-remedies'], { runner });
  expect(seeds.filter((seed) => seed === 1).length).toBeGreaterThan(3);
  expect(seeds.filter((seed) => seed > 1)).toEqual([2, 3, 4, 5]);
});
