/** Sums up the other runs of a fix: what it cures there, what it leaves, and what it makes worse. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { OtherRun, OtherRuns, OtherRunsRow } from '../../analysis/result/other-runs.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import { readMeasure } from '../../analysis/scorecard/claims.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { hasProblem, type ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { capitalise, formatCounted, formatInSeconds, list } from '../../text/phrases.ts';
import { formatScorecardCell } from './scorecard-table.ts';

/** A regular verb, and the words after it. */
type RunAction = readonly [verb: string, rest: string];

/** What runs with the damage did, and what they do if the fix adds to it. The worst damage is first. */
const WORDS = {
  lost: ['lost messages', ['lose', 'more messages']],
  dropped: ['dropped messages', ['drop', 'more messages']],
  ends: ['ended partitioned or down', ['end', 'worse than before']],
  stuck: ['left messages stuck', ['leave', 'more messages stuck']],
  not_recovered: ['left a client stalled', ['leave', 'more clients stalled']],
  unconfirmed: ['left messages unconfirmed or stuck', ['leave', 'more messages unconfirmed']],
  parked: ['parked messages', ['park', 'more messages']],
  outage: ['had an outage', ['make', 'clients wait longer']],
  refused: ['left messages unsent', ['leave', 'more messages unsent']],
  duplicates: ['repeated messages', ['repeat', 'more messages']],
} as const satisfies Partial<Record<ScorecardColumn, readonly [did: string, adds: RunAction]>>;
const BACKS_OFF: RunAction = ['make', 'clients back off for longer'];

type WordedColumn = keyof typeof WORDS;

/** The costs whose words alone do not say how bad they are. */
const SIZED_COLUMNS: readonly WordedColumn[] = ['outage', 'ends'];
const COLUMNS = Object.keys(WORDS) as readonly WordedColumn[];

/**
 * States how the worst damage of the runs as written changes, then the columns in `left`, which the fix does not cure,
 * and then the costs of the fix.
 */
export function summariseOtherRuns(others: OtherRuns, left: readonly string[] = []): string {
  const { runs } = others;
  const rows = COLUMNS.flatMap((column) => others.rows.filter(({ columns }) => columns[0] === column));
  const [lead, ...rest] = rows.filter(({ before }) => before.value !== 0);
  const isLeft = ({ columns, after }: OtherRunsRow): boolean =>
    after.value !== 0 && left.includes(columns[0]!);
  const first = lead === undefined ? 'none lost messages as written' : describeRow(lead);
  const costs = COLUMNS.flatMap((column) => describeCost(others, column));
  return [
    `Of ${formatCounted(runs.length, 'other run')}, ${first}.`,
    ...rest.filter(isLeft).map((row) => `${capitalise(describeRow(row))}.`),
    ...(costs.length === 0 ? [] : [`With the fix, ${list(costs)}.`]),
  ].join(' ');
}

function describeRow({ columns: [column], before, after }: OtherRunsRow): string {
  const isUnchanged = before.text === after.text;
  if (isUnchanged && column === 'outage')
    return `the longest outage is ${after.text}, with or without the fix`;
  if (isUnchanged) return `${before.text} ${WORDS[column as WordedColumn][0]}, with or without the fix`;
  if (column === 'outage') return `the longest outage was ${before.text}, and is now ${after.text}`;
  const now = ['none does', '1 does'][after.value!] ?? `${after.text} do`;
  return `${before.text} ${WORDS[column as WordedColumn][0]}, and now ${now}`;
}

/** Counts the runs in which the fix adds substantial damage, or adds any to more runs than it cures. */
function describeCost({ runs, rows }: OtherRuns, column: WordedColumn): readonly string[] {
  const row = rows.find(({ columns }) => columns.includes(column));
  if (column === 'parked' && row === undefined) return [];
  const spreads = column !== 'outage' && row !== undefined && row.after.value! > row.before.value!;
  const isWorse = ({ before: { scorecard: before }, after: { scorecard: after } }: OtherRun): boolean =>
    (spreads && hasProblem(after, column) && readMeasure(before, column) === 0) ||
    (isSubstantial(column, readMeasure(after, column)) &&
      compareScorecards([before], [after]).worse.includes(column));
  const nameCost = (run: OtherRun): RunAction =>
    column === 'outage' && run.backs_off ? BACKS_OFF : WORDS[column][1];
  return [...groupBy(runs.filter(isWorse), nameCost)].map(([[verb, rest], alike]) => {
    const worse = alike.map(({ after }) => after.scorecard);
    const size = SIZED_COLUMNS.includes(column)
      ? ` (${formatScorecardCell(worse, column, formatInSeconds).text})`
      : '';
    return `${formatCounted(worse.length, 'run')} ${verb}${worse.length === 1 ? 's' : ''} ${rest}${size}`;
  });
}
