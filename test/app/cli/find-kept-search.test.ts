// Promise: a search that 3.0.0 kept still opens, with the problems that its experiments show today.
import { expect, test } from 'vitest';
import { toFindingKey } from '../../../sim/commands/find/counted-problem.ts';
import { joinParts, restorePlan } from '../../../sim/app/cli/find/kept-search.ts';
import { explore, type SearchOptions } from '../../../sim/commands/find/search.ts';
import { runAll } from '../../commands/find/find-in.ts';
import { simulate } from '../../simulation.ts';

const FILE = 'test/app/cli/released/3.0.0/kept-search.ndjson';

test('a search that 3.0.0 kept has the same findings as a new one', () => {
  const { head, memory } = joinParts([FILE]);
  const { scenario } = restorePlan(head, FILE);
  const search = (more: Partial<SearchOptions>) =>
    runAll(
      explore(scenario, {
        experiments: head.experiments!,
        maxOutage: null,
        duplicates: false,
        listen: (quiet, onJournal) => simulate(quiet, { onJournal }),
        ...more,
      }),
    ).findings.map(({ problem, shown }) => [problem.kind, toFindingKey(problem), problem.messages, shown]);
  const kept = search({ memory });
  expect(kept.map(([kind]) => kind)).toEqual(['lost', 'lost', 'not_recovered']);
  expect(kept).toEqual(search({}));
});
