/**
 * What a check that has passed says besides: what it allowed by default, what the scenario requires or
 * accepts, and what it ignored.
 */
import { isUpperLimit } from '../../analysis/checks/expect-columns.ts';
import { satisfies } from '../../analysis/checks/expect-metrics.ts';
import { rankedColumns } from '../../analysis/result/scorecard-columns.ts';
import {
  hasProblem,
  mergeScorecards,
  type AnyScorecard,
  type ScorecardColumn,
} from '../../analysis/scorecard/scorecard.ts';
import type { Expectations } from '../../scenario/model.ts';
import { formatScorecardCell } from '../scorecard/scorecard-table.ts';
import { formatColumn } from '../scorecard/scorecard-words.ts';
import { formatShortList } from '../../text/phrases.ts';
import { toPrintable } from '../../text/printable.ts';

/** What a sound failover costs. */
const COST_COLUMNS: readonly ScorecardColumn[] = ['outage', 'duplicates', 'refused'];
const IGNORED_MAX = 6;

export interface PassedRuns {
  readonly scorecards: readonly AnyScorecard[];
  /** The columns in which the scenario requires damage. */
  readonly required?: readonly ScorecardColumn[] | undefined;
  /** The names of `accept` that the runs needed. */
  readonly hazards?: readonly string[];
  /** What `--allow-unmodelled` let through. */
  readonly ignored?: readonly string[] | undefined;
}

/** The columns with damage in these runs. If the runs have passed, the scenario accepts it. */
export function listDamageColumns(scorecards: readonly AnyScorecard[]): readonly ScorecardColumn[] {
  return rankedColumns.filter(
    (column) => !COST_COLUMNS.includes(column) && scorecards.some((run) => hasProblem(run, column)),
  );
}

/** The columns in which a run must have damage to pass, as with `lost: 5` or `confirmed_lost: ">= 1"`. */
export function listRequiredColumns(expect: Expectations | null): ScorecardColumn[] {
  const { scorecard = [], messages = [] } = expect ?? {};
  const columns = scorecard.filter((each) => !isUpperLimit(each)).map(({ column }) => column);
  const losesConfirmed = messages.some(
    ({ figure, bounds }) =>
      figure === 'confirmed_lost' &&
      bounds.some((bound) => typeof bound.than === 'number' && !satisfies(0, bound)),
  );
  return rankedColumns.filter((column) => columns.includes(column) || (column === 'lost' && losesConfirmed));
}

/** The parts of the line, each with the worst of all runs: `longest outage 12 s, 3 duplicates`, `accepts: 10 lost`. */
export function describePass({
  scorecards,
  required = [],
  hazards = [],
  ignored = [],
}: PassedRuns): readonly string[] {
  const worst = scorecards.length === 0 ? [] : [mergeScorecards(scorecards)];
  const costs = worst.flatMap((run) =>
    COST_COLUMNS.filter((column) => hasProblem(run, column)).map((column) => formatCost(run, column)),
  );
  const listDamage = (isRequired: boolean): readonly string[] =>
    listDamageColumns(worst)
      .filter((column) => required.includes(column) === isRequired)
      .map((column) => formatColumn(worst, column));
  const expected = listDamage(true);
  const accepted = [...new Set(hazards), ...listDamage(false)];
  return [
    costs.join(', '),
    expected.length === 0 ? '' : `as expected: ${expected.join(', ')}`,
    accepted.length === 0 ? '' : `accepts: ${accepted.join(', ')}`,
    ignored.length === 0 ? '' : `not modelled: ${toPrintable(formatShortList(ignored, IGNORED_MAX))}`,
  ].filter((part) => part !== '');
}

function formatCost(run: AnyScorecard, column: ScorecardColumn): string {
  if (column !== 'outage') return formatColumn([run], column);
  return run.outage.end === 'never'
    ? 'an outage does not end'
    : `longest outage ${formatScorecardCell([run], column).text}`;
}
