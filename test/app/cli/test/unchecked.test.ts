/** Promise: `watership test` gives no clean tick to a scenario that checks nothing, or whose check misses a loss. */
import { describe, expect, test } from 'vitest';
import type { TestReport } from '../../../../sim/core/features/test/report.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const SPLIT_BRAIN = `name: split
nodes: [a, b]
net_ticktime: 2s
queues: [{ name: orders, declare_on: a }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: a, rate: 2/s, stop: 8s, confirms: true } }
chaos: [{ at: 1s, partition: [[a], [b]], for: 5s }]
seeds: 1
settle: 2s
`;

describe('a scenario without expectations', () => {
  const file = fileWith('unchecked.yaml', SPLIT_BRAIN);

  test.each([file, fileWith('empty-expect.yaml', `${SPLIT_BRAIN}expect: {}\n`)])(
    'is shown as unchecked, with its headline (%#)',
    async (path) => {
      const { code, out } = await perform(['test', path]);
      expect(code).toBe(0);
      expect(out).not.toMatch(/✓|passed/);
      expect(out).toMatch(/○ [^]*UNCHECKED[^]*split-brain[^]*Scenarios +1 unchecked \(1\)/);
    },
  );

  test('still counts as passed for programs, and its report can be merged', async () => {
    const { out } = await perform(['test', file, '--reporter', 'json']);
    expect((JSON.parse(out) as TestReport).files[0]!.cases).toMatchObject([
      { status: 'passed', expects: false, story: null },
    ]);
    expect((await perform(['merge', fileWith('unchecked.json', out)])).out).toContain('split-brain');
    expect((await perform(['test', file, '--reporter', 'tap'])).out).toMatch(/^ok 1 - [^#]*$/m);
  });

  test('is checked by a baseline', async () => {
    const command = ['test', file, '--baseline', inFolder('unchecked-baseline.json')];
    await perform([...command, '--update']);
    expect((await perform(command)).out).toMatch(/Scenarios +1 passed/);
  });
});

test('a passing confirmed_lost: 0 gets a note under a lasting split-brain', async () => {
  const file = fileWith('split.yaml', `${SPLIT_BRAIN}expect: { messages: { confirmed_lost: 0 } }\n`);
  const { code, out } = await perform(['test', file]);
  expect(code).toBe(0);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(/line 11: confirmed_lost is 0, but .*split-brain/);
});

test('a scenario that passes gets a note on its blind spot', async () => {
  const text = `name: typo
nodes: [a]
queues: [{ name: orders }]
policies: [{ name: ha, pattern: oders, definition: { ha-mode: all } }]
expect: { messages: { confirmed_lost: 0 } }
`;
  expect((await perform(['test', fileWith('typo.yaml', text)])).out).toMatch(/note .*"ha" has no effect/);
});
