/** Compares every column of the grid of `survives` with a baseline. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  scorecardColumns,
  seriousColumns,
} from '../../analysis/verdict/index.ts';
import { addedFaultNames, formatFaultId } from '../survival/index.ts';
import type { BaselineEntry } from './baseline-file.ts';
import type { CaseReport, GridMove, Resilience, SurvivalReport } from './report.ts';
import { readScorecard } from './stored-scorecard.ts';
import { formatScorecardCell, mergeScorecards, nameColumn } from '../../output/index.ts';

type StoredCells = NonNullable<BaselineEntry['cells']>;

/** A cell, a row or the whole grid. */
interface ComparedPart {
  readonly name: string;
  readonly cells: SurvivalReport['cells'];
  readonly columns: readonly ScorecardColumn[];
  readonly before: Scorecard;
  readonly after: Scorecard;
}

export function storeCells({ cells }: SurvivalReport): StoredCells {
  return cells.flatMap(({ fault, node, scorecard }) => (scorecard ? { fault, node, scorecard } : []));
}

/** A cell is the worst of its seeds, so it compares only with the same seeds. */
export function hasSameSeeds(entry: BaselineEntry, { runs }: CaseReport): boolean {
  return entry.runs.length === runs.length && entry.runs.every(({ seed }, nth) => seed === runs[nth]!.seed);
}

export function hasSameFaults(before: Resilience, after: Resilience): boolean {
  return Object.keys(before.waits).toSorted().join() === Object.keys(after.waits).toSorted().join();
}

/** Serious damage first, and then the largest moves. An outage has moved if the grid prints another figure. */
export function listGridMoves(entry: BaselineEntry, report: CaseReport): readonly GridMove[] {
  const { survival } = report;
  if (survival === undefined || entry.resilience === undefined || !hasSameSeeds(entry, report)) return [];
  const parts = entry.cells ? pairCells(entry.cells, survival) : pairTotals(entry.resilience, survival);
  const isSerious = ({ column }: GridMove): number => Number(seriousColumns.includes(column));
  const measure = ({ was, is }: GridMove): number => Math.abs(toAmount(is) - toAmount(was));
  return parts.flatMap(listMoves).toSorted((a, b) => isSerious(b) - isSerious(a) || measure(b) - measure(a));
}

/** An ending that changes its kind has no amount by which it could be called a gain. */
export function isRise({ column, was, is }: GridMove): boolean {
  return toAmount(is) > toAmount(was) || (column === 'ends' && is === was);
}

/** Null is an outage without an end. */
function toAmount(value: number | null): number {
  return value ?? Number.MAX_VALUE;
}

/** A row whose nodes have other names now is compared by its worst cell. */
function pairCells(stored: StoredCells, survival: SurvivalReport): readonly ComparedPart[] {
  const ended = survival.cells.filter(({ scorecard }) => scorecard !== undefined);
  return [...groupBy(ended, ({ fault }) => fault)].flatMap(([kind, row]) => {
    const known = groupBy(
      stored.filter(({ fault }) => fault === kind),
      ({ node }) => node,
    );
    const pair = (node: string | null, was: StoredCells, cells: SurvivalReport['cells']): ComparedPart => ({
      name: `${addedFaultNames[kind]} ${node ?? ''}`.trimEnd(),
      cells,
      columns: scorecardColumns,
      before: mergeScorecards(was.map(readScorecard)),
      after: mergeScorecards(cells.map(readScorecard)),
    });
    if (known.size === 0) return [];
    return known.size === row.length && row.every(({ node }) => known.has(node))
      ? row.map((cell) => pair(cell.node, known.get(cell.node)!, [cell]))
      : pair(null, [...known.values()].flat(), row);
  });
}

/** A baseline of 2.4.0 has the worst counts of the whole grid, and the outage of each row. */
function pairTotals(
  before: Resilience,
  { cells, resilience: after }: SurvivalReport,
): readonly ComparedPart[] {
  if (!before.outages || !before.scorecard || !after.scorecard) return [];
  const rows = [...groupBy(cells, ({ fault }) => fault)].flatMap(([kind, row]): readonly ComparedPart[] => {
    const [was, is] = [before, after].map(({ outages = {} }): Scorecard | null => {
      const all = Object.values(outages).flatMap(({ seconds }) => seconds[kind] ?? []);
      const outage = { seconds: Math.max(...all), end: 'recovered' } as const;
      return all.length === 0 ? null : { ...readScorecard({}), outage };
    });
    const name = addedFaultNames[kind];
    return was && is ? [{ name, cells: row, columns: ['outage'], before: was, after: is }] : [];
  });
  if (!hasSameFaults(before, after)) return rows;
  const columns = scorecardColumns.filter((column) => column !== 'outage');
  return [
    { name: 'worst fault', cells, columns, before: readScorecard(before), after: readScorecard(after) },
    ...rows,
  ];
}

function listMoves({ name, cells, columns, before, after }: ComparedPart): readonly GridMove[] {
  return columns.flatMap((column) => {
    const [was, is] = [formatScorecardCell([before], column), formatScorecardCell([after], column)];
    if (was.text === is.text) return [];
    const read = (cell: (typeof cells)[number]): number =>
      toAmount(formatScorecardCell([readScorecard(cell)], column).value);
    const { fault: kind, node, replay } = cells.reduce((a, b) => (read(b) > read(a) ? b : a));
    return {
      name,
      column,
      was: was.value,
      is: is.value,
      text: `${nameColumn(column, [before, after])} ${was.text} → ${is.text}`,
      cell: { fault: formatFaultId({ kind, node }), replay },
    };
  });
}

export function formatGridMove({ name, text }: GridMove): string {
  return `${text} (${name})`;
}
