/** Whether a figure has moved far enough to be reported. An outage that goes from 41.2 s to 41.4 s has not. */
import { isNoticeable } from '../../analysis/result/key-metrics.ts';
import {
  type AnyScorecard,
  badEndings,
  mergeScorecards,
  type ScorecardColumn,
} from '../../analysis/scorecard/scorecard.ts';

/** Both sides need the same number of runs, and at least one. */
export function haveSameFigure(
  before: readonly AnyScorecard[],
  after: readonly AnyScorecard[],
  column: ScorecardColumn,
): boolean {
  const [was, is] = [readFigure(before, column), readFigure(after, column)];
  return was.length === is.length && was.every((part, nth) => part === is[nth]);
}

/** Rounds to milliseconds below 0.1 s, to tenths below 10 s, and to seconds from there on. */
export function roundOutage(seconds: number): number {
  return seconds < 9.95 ? Number(seconds.toFixed(seconds < 0.0995 ? 3 : 1)) : Math.round(seconds);
}

/** From this length on, two outages are compared by their minutes. */
const LONG_OUTAGE_SECONDS = 600;

type ComparedFigure = readonly (number | string | boolean)[];

function readFigure(runs: readonly AnyScorecard[], column: ScorecardColumn): ComparedFigure {
  if (column === 'ends') return readEndings(runs);
  const worst = mergeScorecards(runs);
  if (column !== 'outage') return [worst[column], worst.isIncomplete];
  const { seconds, end } = worst.outage;
  if (!isNoticeable(worst.outage)) return [];
  if (end === 'never') return [end];
  const rounded = roundOutage(seconds);
  return [end === 'cut_short', rounded < LONG_OUTAGE_SECONDS ? rounded : 60 * Math.round(seconds / 60)];
}

/** The number of runs with each bad ending, or the worst ending of a single run. */
function readEndings(runs: readonly AnyScorecard[]): ComparedFigure {
  const counts = badEndings.map((ending) => runs.filter(({ ends }) => ends.includes(ending)).length);
  if (counts.some((count) => count > 0)) return runs.length === 1 ? [counts.indexOf(1)] : counts;
  if (runs.some(({ isIncomplete }) => isIncomplete)) return ['unknown'];
  return [runs.some(({ absentNodes }) => absentNodes !== undefined)];
}
