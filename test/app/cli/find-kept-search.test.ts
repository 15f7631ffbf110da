// Promise: a search that 3.0.0 kept still opens, with the problems that its experiments show today.
import { expect, test } from 'vitest';
import { toFindingKey } from '../../../sim/commands/find/counted-problem.ts';
import { joinParts, restorePlan } from '../../../sim/app/cli/find/kept-search.ts';
import { explore, type SearchOptions } from '../../../sim/commands/find/search.ts';
import { runAll } from '../../commands/find/find-in.ts';
import { simulate } from '../../simulation.ts';

test.each([
  ['kept-search', ['lost', 'lost', 'not_recovered']],
  ['kept-expectations', ['expectation', 'expectation']],
  ['kept-dead-letters', ['lost', 'parked']],
])('the search that 3.0.0 kept in %s has the same findings as a new one', (name, kinds) => {
  const file = `test/app/cli/released/3.0.0/${name}.ndjson`;
  const { head, memory } = joinParts([file]);
  const { scenario } = restorePlan(head, file);
  const search = (more: Partial<SearchOptions>) =>
    runAll(
      explore(scenario, {
        experiments: head.experiments!,
        maxOutage: null,
        duplicates: false,
        listen: (quiet, onJournal) => simulate(quiet, { onJournal }),
        ...more,
      }),
    ).findings.map(({ problem, shown }) => [
      problem.kind,
      toFindingKey(problem),
      problem.expected,
      // 3.0.0 took the number of lost dead letters from the broker's counters.
      problem.isOfDeadLetters ?? problem.messages,
      shown,
    ]);
  const kept = search({ memory });
  expect(kept.map(([kind]) => kind)).toEqual(kinds);
  expect(kept).toEqual(search({}));
});

test("lost dead letters that 3.0.0 kept are not tied to their target, which today's runs do not name", () => {
  const { head, memory } = joinParts(['test/app/cli/released/3.0.0/kept-dead-letters.ndjson']);
  const problems = Array.from(
    { length: head.experiments! },
    (_, nth) => memory.recall(nth, [])?.problems ?? [],
  );
  expect(problems.flat().find(({ isOfDeadLetters }) => isOfDeadLetters)).toMatchObject({ queues: [] });
});
