/** Promise: if an experiment fails by a defect of Watership, the search loses only that experiment. */
import { expect, test } from 'vitest';
import type { Simulate } from '../../../../sim/core/experiments/engine-types.ts';
import { getDefaultHost } from '../../../../sim/core/experiments/host.ts';
import { findInShard } from '../../../../sim/core/features/find/find.ts';
import type { Weakness } from '../../../../sim/core/features/find/weaknesses.ts';
import { parse, simulate } from '../../../../sim/app/api/index.ts';
import { clusterWith } from './find-in.ts';

test('a search goes on after a broken experiment, and keeps its scenario file', async () => {
  const [cluster] = parse(clusterWith({ queues: '{ name: orders, declare_on: rabbit2 }' }));
  const error = new Error('a defect');
  let runs = 0;
  const engine: Simulate = (scenario, options) => {
    runs += 1;
    if (runs === 4) throw error;
    return simulate(scenario, options);
  };
  let found: (() => readonly Weakness[]) | undefined;
  const { brokenRuns } = await findInShard(
    {
      cluster: cluster!,
      budget: { experiments: 12 },
      hooks: { onFindings: (findings) => void (found = findings) },
    },
    { host: { ...getDefaultHost(), loadEngine: () => Promise.resolve(engine) } },
  );
  expect(found?.()[0]?.impact).toMatchObject({ kind: 'confirmed_lost', queues: ['orders'] });
  expect(brokenRuns).toMatchObject([{ error }]);
  expect(parse(brokenRuns[0]!.text)[0]).toMatchObject({ name: 'broken' });
});
