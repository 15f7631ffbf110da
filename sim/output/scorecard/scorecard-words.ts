/** Scorecards as running text, for places that have no room for a table. The figures are those of the table. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { rankedColumns } from '../../analysis/result/scorecard-columns.ts';
import { formatCounted, formatNumber, formatSeconds } from '../../text/phrases.ts';
import { compareSeverity, seriousColumns } from '../../analysis/scorecard/run-order.ts';
import {
  formatScorecardCell,
  listShownColumns,
  nameAmount,
  nameColumn,
  endingNames,
} from './scorecard-table.ts';
import {
  badEndings,
  countColumns,
  type Scorecard,
  type AnyScorecard,
  type ScorecardColumn,
  scorecardColumns,
  hasProblem,
} from '../../analysis/scorecard/scorecard.ts';
import type { TriedVariation } from '../../analysis/result/measured-run.ts';
import { nameFaultKind, nameOneFault } from '../words/fault-nouns.ts';

/** `3 lost`, `outage 81 s`, `ends partitioned in 2 of 5 runs`. */
export function formatColumn(runs: readonly AnyScorecard[], column: ScorecardColumn): string {
  const { text, value } = formatScorecardCell(runs, column);
  if (column === 'outage' && value === null) return 'an outage without end';
  if (column === 'duplicates' || column === 'not_recovered') return nameAmount(text, column);
  const heading = nameColumn(column, runs);
  if (column === 'ends' && runs.length > 1 && value !== 0)
    return `${heading} ${text} of ${formatCounted(runs.length, 'run')}`;
  return column === 'outage' || column === 'ends' ? `${heading} ${text}` : `${text} ${heading}`;
}

/** The worst of each column that has anything to show: `800 unconfirmed, outage 81 s`. */
export function summariseScorecards(runs: readonly Scorecard[]): string {
  return listShownColumns(runs)
    .map((column) => formatColumn(runs, column))
    .join(', ');
}

/** `lost 1,214 → 0; outage 122 s → 11 s`. What a change leaves is listed like what it removes. */
export function contrastScorecards(
  before: readonly Scorecard[],
  after: readonly Scorecard[],
  columns: readonly ScorecardColumn[] = [],
): string {
  const shown = listShownColumns([...before, ...after]).filter(
    (column) => columns.length === 0 || columns.includes(column),
  );
  // A table may hide the very column that is asked for.
  return (shown.length > 0 ? shown : columns)
    .map((column) => {
      const [from, to] = [before, after].map((runs) => formatScorecardCell(runs, column).text);
      return `${nameColumn(column, [...before, ...after])} ${from === to ? `still ${to}` : `${from} → ${to}`}`;
    })
    .join('; ');
}

/** The first of the runs that no other is worse than. */
export function findWorstVariation(tried: readonly TriedVariation[]): TriedVariation | undefined {
  return tried.toSorted((a, b) => compareSeverity(b.scorecard, a.scorecard))[0];
}

/** The most problems that a sentence names, the worst first. A table has the others. */
const PROBLEMS_MAX = 3;

/** How the runs beside the scenario's own ended, without a full stop. As in the table, a run counts in each column. */
export function describeOtherRuns(others: readonly TriedVariation[]): string {
  const runs = others.map(({ scorecard }) => scorecard);
  const lengths = others.flatMap(({ faultSeconds }) => faultSeconds ?? []);
  const { fault } = others[0]!;
  const subject = others.some(({ isResized }) => isResized)
    ? `${formatCounted(runs.length, 'run')}, ${describeFaultLengths(fault, lengths)}`
    : formatCounted(runs.length, 'other seed');
  return `${subject}: ${countProblems(runs).join(', ') || 'nothing lost'}`;
}

/** `messages lost in 2`, `stuck in 1`: the worst problems, each with its number of runs. */
export function countProblems(runs: readonly Scorecard[]): readonly string[] {
  const all = [
    ...seriousColumns.flatMap((column) => listProblems(runs, column)),
    ...runs.flatMap(({ isIncomplete }) => (isIncomplete ? 'stopped by a limit' : [])),
  ];
  const counts = [...groupBy(all, (words) => words)].slice(0, PROBLEMS_MAX);
  // `6 lost messages` would read as a number of messages.
  return counts.map(([words, { length: count }], nth) => {
    const isOfMessages = countColumns.some((column) => column === words);
    return `${nth === 0 && isOfMessages ? 'messages ' : ''}${words} in ${formatNumber(count)}`;
  });
}

/** Neighbouring lengths are easier to compare in one unit, and a tenth of a second can decide a race. */
export function formatLength(seconds: number): string {
  return isInSeconds(seconds) ? `${roundLength(seconds)} s` : formatSeconds(seconds);
}

function isInSeconds(seconds: number): boolean {
  return seconds === 0 || (seconds >= 0.1 && seconds < 600);
}

function roundLength(seconds: number): number {
  return Number(seconds.toFixed(1));
}

/** `partitions of 55 to 80 s`, `a downtime of 9 s`. */
export function describeFaultLengths(fault: string, seconds: readonly number[]): string {
  const subject = new Set(seconds).size > 1 ? `${nameFaultKind(fault)}s` : nameOneFault(fault);
  return `${subject} of ${formatLengths(seconds)}`;
}

/** From the shortest to the longest: `7.5 to 68 s`, `20 s to 15 min`. */
export function formatLengths(seconds: readonly number[], separator = ' to '): string {
  const [least, most] = [Math.min(...seconds), Math.max(...seconds)];
  const [from, to] = [formatLength(least), formatLength(most)];
  if (from === to) return to;
  return `${isInSeconds(least) && isInSeconds(most) ? roundLength(least) : from}${separator}${to}`;
}

/** A name for each run with this problem, in the words of the table: `lost`, `queue down`. The worst comes first. */
function listProblems(runs: readonly Scorecard[], column: ScorecardColumn): readonly string[] {
  const words = column === 'not_recovered' ? 'clients not recovered' : column;
  if (column !== 'ends') return runs.flatMap((run) => (hasProblem(run, column) ? words : []));
  return badEndings.flatMap((ending) =>
    runs.flatMap((run) => (run.ends.includes(ending) ? endingNames[ending] : [])),
  );
}

/** The worst columns of one run: `807 lost, outage 81 s`. Empty if it has nothing to show. */
export function summariseWorst(
  run: AnyScorecard,
  most: number,
  columns: readonly ScorecardColumn[] = scorecardColumns,
): string {
  return columns
    .filter((column) => hasProblem(run, column))
    .toSorted((a, b) => rankedColumns.indexOf(a) - rankedColumns.indexOf(b))
    .slice(0, most)
    .map((column) => formatColumn([run], column))
    .join(', ');
}
