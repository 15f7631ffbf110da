/** A set of runs as one row with the worst of each column, and tables of such rows. */
import type { AnswerCell, AnswerRow, AnswerTable, RowRunCounts } from '../../analysis/result/answer.ts';
import { formatCounted, formatInSeconds, formatNumber, type LengthFormat } from '../../text/phrases.ts';
import {
  type BadEnding,
  badEndings,
  type Scorecard,
  type AnyScorecard,
  type ScorecardColumn,
  scorecardColumns,
  listRefusals,
  mergeScorecards,
  hasProblem,
  type WithRefusals,
} from '../../analysis/scorecard/scorecard.ts';
import { formatOutage } from '../words/outages.ts';

/** The heading of each column in JSON. People read `nameColumn`. */
export const columnHeadings: Readonly<Record<ScorecardColumn, string>> = {
  lost: 'lost',
  unconfirmed: 'unconfirmed',
  dropped: 'dropped',
  unroutable: 'unroutable',
  stuck: 'stuck',
  parked: 'parked',
  refused: 'refused',
  duplicates: 'duplicates',
  outage: 'outage',
  not_recovered: 'not recovered',
  ends: 'ends',
};

/** A column in headings and sentences. `refused` is named after what it holds: `nacked or never sent`. */
export function nameColumn(column: ScorecardColumn, sources: WithRefusals): string {
  return (column === 'refused' && listRefusals(sources).join(' or ')) || columnHeadings[column];
}

/** The headings of a table for people. */
export function nameTableColumns({ columns, column_keys: keys, rows }: AnswerTable): readonly string[] {
  const cells = rows.flatMap((row) => row.cells);
  return keys?.map((key) => nameColumn(key, cells)) ?? columns;
}

/** An amount with its unit: `3 messages lost`, `1 duplicate`, `2 clients not recovered`. */
export function nameAmount(
  amount: string,
  column: Exclude<ScorecardColumn, 'ends'>,
  runs: WithRefusals = [],
): string {
  const plural = amount === '1' ? '' : 's';
  if (column === 'outage') return `outage ${amount}`;
  if (column === 'duplicates') return `${amount} duplicate${plural}`;
  return `${amount} ${column === 'not_recovered' ? 'client' : 'message'}${plural} ${nameColumn(column, runs)}`;
}

/** Worst first. */
export const endingNames: Readonly<Record<BadEnding, string>> = {
  cluster_down: 'cluster down',
  queue_down: 'queue down',
  partitioned: 'partitioned',
  node_down: 'node down',
};

const MARKS: Partial<Record<ScorecardColumn, AnswerCell['mark']>> = { lost: 'lost', duplicates: 'twice' };

/** `1,214`, `122 s`, `partitioned in 5`. The value of `ends` is the number of runs that end badly. */
export function formatScorecardCell(
  runs: readonly AnyScorecard[],
  column: ScorecardColumn,
  formatLength?: LengthFormat,
): AnswerCell {
  if (runs.length === 0) return { value: null, text: '-', mark: 'none' };
  const worst = mergeScorecards(runs);
  if (column === 'ends')
    return { value: runs.filter(({ ends }) => ends.length > 0).length, text: formatEnds(runs), mark: 'none' };
  if (column === 'outage') {
    const { seconds, end } = worst.outage;
    return {
      value: end === 'never' ? null : seconds,
      text: formatOutage(worst.outage, formatLength),
      mark: 'none',
    };
  }
  const value = worst[column];
  const text = `${worst.isIncomplete ? '≥ ' : ''}${formatNumber(value)}`;
  const refusals = column === 'refused' && worst.refusals;
  return { value, text, mark: (value > 0 && MARKS[column]) || 'none', ...(refusals && { refusals }) };
}

function tallyRuns(runs: readonly AnyScorecard[]): RowRunCounts {
  const endings = badEndings
    .map((ending) => [ending, runs.filter(({ ends }) => ends.includes(ending)).length] as const)
    .filter(([, count]) => count > 0);
  const endless = runs.filter(({ outage }) => outage.end === 'never').length;
  return {
    total: runs.length,
    incomplete: runs.filter(({ isIncomplete }) => isIncomplete).length,
    ...(endless > 0 && endless < runs.length && { endless }),
    endings: Object.fromEntries(endings),
  };
}

/** `queue down in 1, partitioned in 5`, or the worst ending of a single run. Empty if no run ends badly. */
export function formatBadEndings(
  { total, endings }: RowRunCounts,
  formatCount: (runs: number) => string,
): string {
  const parts = badEndings.flatMap((ending) => {
    const count = endings[ending];
    if (count === undefined) return [];
    return total === 1 ? endingNames[ending] : `${endingNames[ending]} in ${formatCount(count)}`;
  });
  return parts.slice(0, total === 1 ? 1 : undefined).join(', ');
}

function formatEnds(runs: readonly AnyScorecard[]): string {
  if (runs.some(({ ends }) => ends.length > 0)) return formatBadEndings(tallyRuns(runs), formatNumber);
  if (runs.some(({ isIncomplete }) => isIncomplete)) return 'unknown';
  return runs.some(({ absentNodes }) => absentNodes !== undefined) ? 'degraded' : 'healthy';
}

export interface ScorecardRow
  extends Pick<AnswerRow, 'name'>, Partial<Omit<AnswerRow, 'name' | 'cells' | 'run_counts'>> {
  readonly runs: readonly Scorecard[];
}

/** The columns in which any run has something to show. If there is none, `lost` says so. */
export function listShownColumns(runs: readonly AnyScorecard[]): readonly ScorecardColumn[] {
  const shown = scorecardColumns.filter((column) => runs.some((run) => hasProblem(run, column)));
  return shown.length > 0 ? shown : ['lost'];
}

/** A row for each set of runs. `describeTable` of `document/tried-changes.ts` makes a block of it. */
export function buildScorecardTable(rows: readonly ScorecardRow[], title = formatTitle(rows)): AnswerTable {
  const columns = listShownColumns(rows.flatMap(({ runs }) => runs));
  return {
    title,
    columns: columns.map((column) => columnHeadings[column]),
    column_keys: columns,
    rows: rows.map(({ name, runs, role = 'other', remark = '', set = [], other_metric: metric }) => ({
      name,
      cells: columns.map((column) => formatScorecardCell(runs, column, formatInSeconds)),
      role,
      remark,
      set,
      run_counts: tallyRuns(runs),
      ...(metric && { other_metric: metric }),
    })),
  };
}

function formatTitle(rows: readonly ScorecardRow[]): string {
  const most = Math.max(0, ...rows.map(({ runs }) => runs.length));
  return most === 1 ? '1 run' : `Worst of ${formatCounted(most, 'run')}`;
}
