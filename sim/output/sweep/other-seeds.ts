/** Names the figures that are worse in other seeds, because lanes draw one run while tables give the worst of all. */
import { formatScorecardCell } from '../scorecard/scorecard-table.ts';
import { formatColumn, summariseScorecards } from '../scorecard/scorecard-words.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  type WorstScorecard,
  scorecardColumns,
  hasProblem,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';
import type { LengthCell } from '../../analysis/result/length-map.ts';

/** `Worse in other seeds: 19 duplicates, ends partitioned`. Empty if the drawn run is the worst in every column. */
export function describeOtherSeeds(
  drawn: Scorecard | undefined,
  all: readonly Scorecard[],
  omitted?: ScorecardColumn,
): string {
  return drawn === undefined || all.length < 2
    ? ''
    : describeWorseFigures(drawn, mergeScorecards(all), omitted);
}

/** `76 lost, 86 nacked.` and `Worse in other seeds: 163 stuck.`, for the run that a cell of a map opens. */
export function summariseMapRun({ run, scorecard }: LengthCell): readonly string[] {
  // A missing run makes the cell incomplete, which turns no figure of this run into a worse one.
  const worse = describeWorseFigures(run.scorecard, {
    ...scorecard,
    isIncomplete: run.scorecard.isIncomplete,
  });
  return [`${summariseScorecards([run.scorecard])}.`, ...(worse === '' ? [] : [`${worse}.`])];
}

function describeWorseFigures(drawn: Scorecard, worst: WorstScorecard, omitted?: ScorecardColumn): string {
  const columns = scorecardColumns.filter(
    (column) =>
      column !== omitted &&
      hasProblem(worst, column) &&
      formatScorecardCell([worst], column).text !== formatScorecardCell([drawn], column).text,
  );
  const metrics = columns.map((column) => formatColumn([worst], column));
  return metrics.length === 0 ? '' : `Worse in other seeds: ${metrics.join(', ')}`;
}
