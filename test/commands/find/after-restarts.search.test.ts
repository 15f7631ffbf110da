// Promise: the search combines a restart with a later failure, since a restart can leave mirrors behind. It does so
// also while messages pile up.
import { expect, test } from 'vitest';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import { planAfterRestarts } from '../../../sim/commands/find/space.ts';
import { computeSettledUs, Stage } from '../../../sim/commands/find/stage.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { clusterWith } from './find-in.ts';

test('the search finds that unsynchronised mirrors cannot replace a lost leader after a rolling restart', () => {
  const [scenario] = parse(
    clusterWith({
      queues: '{ name: orders }',
      more: 'policies: [{ name: ha, pattern: "", definition: { ha-mode: all, ha-sync-mode: manual, ha-promote-on-failure: when-synced } }]',
    }),
  );
  const faults = selectSearchFaults(scenario!);
  const stage = new Stage(scenario!, faults);
  const filter = new ProblemFilter(scenario!, { maxOutage: null, duplicates: false });
  const lossy = planAfterRestarts(scenario!, faults, computeSettledUs(scenario!))
    .filter((placed) => placed.some(({ fault }) => fault.id.startsWith('rolling restart')))
    .filter((placed) => placed.some(({ fault }) => fault.gone.length > 0))
    .filter((placed) => filter.select(simulate(stage.with(placed)), placed).length > 0);
  // The loss needs a period without consumers: a queue that keeps draining synchronises every mirror.
  expect(lossy.map((placed) => placed.map(({ fault }) => fault.id.split(' ')[0]))).toEqual([
    ['no', 'rolling', 'rabbit3'],
  ]);
});
