/** The guesses of a scenario that can account for a failure. */
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { type RecordedProblem, selectColumn } from '../../analysis/problems/problem.ts';
import { findClientQueue, listClientGuesses, listQueueGuesses } from '../../scenario/build/assumed.ts';
import type { Scenario } from '../../scenario/model.ts';

/** Invented clients confirm and acknowledge, so only the way in which they recover can do damage. */
const RECOVERY_COLUMNS: ReadonlySet<ScorecardColumn> = new Set([
  'not_recovered',
  'unconfirmed',
  'duplicates',
]);

/** Empty if any damage in the failed `columns` concerns a part that is not a guess. */
export function listLeadingGuesses(
  scenario: Scenario,
  problems: readonly RecordedProblem[],
  columns: readonly ScorecardColumn[],
): readonly string[] {
  const explain = (column: ScorecardColumn): readonly string[] =>
    explainAll(selectColumn(problems, column), ({ evidence: { queues, clients } }) => [
      // An outage names only the clients that waited.
      ...explainAll(queues.length > 0 ? queues : clients.map(findClientQueue), (name) =>
        listQueueGuesses(scenario, name),
      ),
      ...explainAll(RECOVERY_COLUMNS.has(column) ? clients : [], (name) => listClientGuesses(scenario, name)),
    ]);
  return explainAll(columns, explain);
}

function explainAll<Item>(
  items: readonly Item[],
  explain: (item: Item) => readonly string[],
): readonly string[] {
  const guesses = items.map((item) => explain(item));
  return guesses.every((own) => own.length > 0) ? [...new Set(guesses.flat())] : [];
}
