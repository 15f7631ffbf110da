/** Promise: if an experiment fails by a defect of Watership, the search loses only that experiment. */
import { expect, test } from 'vitest';
import type { Simulate } from '../../../sim/runner/engine-types.ts';
import { getDefaultHost } from '../../../sim/runner/host.ts';
import { findInShard } from '../../../sim/commands/find/find.ts';
import type { SearchFinding } from '../../../sim/commands/find/search-findings.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { clusterWith } from './find-in.ts';
import { fileWith, inFolder, perform } from '../../app/cli/captured.ts';

test('a search goes on after a broken experiment, and keeps its scenario file', async () => {
  const [cluster] = parse(clusterWith({ queues: '{ name: orders, declare_on: rabbit2 }' }));
  const error = new Error('a defect');
  let runs = 0;
  const engine: Simulate = (scenario, options) => {
    runs += 1;
    if (runs === 4) throw error;
    return simulate(scenario, options);
  };
  let found: (() => readonly SearchFinding[]) | undefined;
  const { brokenRuns } = await findInShard(
    {
      cluster: cluster!,
      budget: { experiments: 12 },
      hooks: { onFindings: (findings) => void (found = findings) },
    },
    { host: { ...getDefaultHost(), loadEngine: () => Promise.resolve(engine) } },
  );
  expect(found?.()[0]?.problem).toMatchObject({ kind: 'lost', confirmed: true, queues: ['orders'] });
  expect(brokenRuns).toMatchObject([{ error }]);
  expect(parse(brokenRuns[0]!.text)[0]).toMatchObject({ name: 'broken' });
});

test.each([
  [3, 'No fault was tested: 3 experiments ended with an error.'],
  [1, '1 experiment ended with an error, and 2 others found no weakness.'],
])(
  '%i broken experiments do not count as tested, even when the search is resumed',
  async (errors, sentence) => {
    let left = errors;
    const runner: Simulate = (scenario, options) => {
      if (scenario.chaos.length > 0 && left-- > 0) throw new Error('a defect');
      return simulate(scenario, options);
    };
    const file = fileWith('sound.yaml', clusterWith({ queues: '{ name: orders, type: quorum }' }));
    const words = [
      'find',
      file,
      '--budget',
      '3',
      '--json',
      '--out',
      inFolder('.'),
      '--keep',
      inFolder(`${errors}.ndjson`),
    ];
    const searches = [await perform(words, { runner }), await perform(words, { runner })];
    expect(searches.map(({ code }) => code)).toEqual([3, 3]);
    for (const { out } of searches)
      expect(JSON.parse(out)).toMatchObject({
        complete: false,
        headline: { sentence },
        answer: { do_this: null },
        covered: expect.arrayContaining([expect.objectContaining({ tried: 3 - errors, errors })]) as unknown,
      });
  },
);
