import { expect, test } from 'vitest';
import type { Simulate } from '../../../sim/runner/engine-types.ts';
import { splitWords } from '../../../sim/scenario/text/shell-words.ts';
import { simulate } from '../../simulation.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';

const file = fileWith(
  'dead-node.yaml',
  `name: dead-node
nodes: [n1, n2, n3]
queues: [{ name: q, declare_on: n1 }]
workloads: [{ name: shop, publish: { routing_key: q, via: n2, rate: 1/s, stop: 9s, confirms: true } }]
chaos: [{ at: 3s, kill: n1 }]`,
);

test('an internal error in a rehearsal gives the command of that run', async () => {
  const runner: Simulate = (scenario, options) => {
    const run = simulate(scenario, options);
    if (scenario.chaos.length > 1)
      throw new Error(`steps at ${run.result.steps!.map(({ time }) => time).join()};`);
    return run;
  };
  const first = await perform(['run', file], { runner });
  const { words } = splitWords(/npx watership (.* --no-remedies)/.exec(first.err)![1]!) as {
    words: string[];
  };
  const second = await perform(words, { runner });
  expect([first.code, second.code]).toEqual([3, 3]);
  expect(second.err).toContain(/steps at .*;/.exec(first.err)![0]);
});

test('the plan is printed before the first fix is tried', async () => {
  const runner: Simulate = (scenario, options) => {
    if (scenario.source.overrides?.some(([path]) => path.startsWith('queues'))) throw new Error('a fix');
    return simulate(scenario, options);
  };
  const { code, out } = await perform(['run', file], { runner });
  expect(code).toBe(3);
  expect(out.match(/^Recover$/gm)).toHaveLength(1);
});
