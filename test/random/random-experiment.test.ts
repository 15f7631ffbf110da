// The experiments of `npm run bench -- random` are valid scenarios. A broken experiment can be made smaller without
// losing its defect.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { shrinkData } from '../../bench/random/shrink-data.ts';
import { randomExperiment } from '../../bench/random/random-experiment.ts';
import { loadText } from '../simulation.ts';

test('random experiments are valid scenarios', () => {
  for (const scenario of fc.sample(randomExperiment, { numRuns: 200, seed: 1 }))
    expect(loadText('random.yaml', JSON.stringify(scenario))).toHaveLength(1);
});

test('a broken experiment shrinks to the parts that it needs', () => {
  const broken = { nodes: ['a', 'b', 'c'], queues: [{ name: 'x', durable: true }, { name: 'y' }], seed: 3 };
  const isBroken = ({ nodes, queues }: Partial<typeof broken>): boolean =>
    nodes?.includes('b') === true && queues?.some(({ name }) => name === 'x') === true;
  expect(shrinkData(broken, isBroken)).toEqual({ nodes: ['b'], queues: [{ name: 'x' }] });
});
