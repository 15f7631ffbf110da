/** Names the figures that are worse in other seeds, because lanes draw one run while tables give the worst of all. */
import { formatScorecardCell } from '../scorecard/scorecard-table.ts';
import { formatColumn } from '../scorecard/scorecard-words.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  scorecardColumns,
  hasProblem,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';

/** `Worse in other seeds: 19 duplicates, ends partitioned`. Empty if the drawn run is the worst in every column. */
export function describeOtherSeeds(
  drawn: Scorecard | undefined,
  all: readonly Scorecard[],
  omitted?: ScorecardColumn,
): string {
  if (drawn === undefined || all.length < 2) return '';
  const worst = mergeScorecards(all);
  const columns = scorecardColumns.filter(
    (column) =>
      column !== omitted &&
      hasProblem(worst, column) &&
      formatScorecardCell([worst], column).text !== formatScorecardCell([drawn], column).text,
  );
  const metrics = columns.map((column) => formatColumn([worst], column));
  return metrics.length === 0 ? '' : `Worse in other seeds: ${metrics.join(', ')}`;
}
