/** Compares every column of the grid of `survives` with a baseline. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import {
  type WorstScorecard,
  scorecardColumns,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';
import { seriousColumns } from '../../analysis/scorecard/run-order.ts';
import { addedFaultNames, formatFaultId } from '../survival/index.ts';
import type { BaselineEntry } from './baseline-file.ts';
import type { CaseReport, GridMove, Resilience, SurvivalReport } from './report.ts';
import { readScorecard } from './stored-scorecard.ts';
import { formatScorecardCell, nameColumn } from '../../output/scorecard/scorecard-table.ts';
import { haveSameFigure } from './same-figure.ts';

type StoredCells = NonNullable<BaselineEntry['cells']>;

/** A cell or a row. */
interface ComparedPart {
  readonly name: string;
  readonly cells: SurvivalReport['cells'];

  readonly before: WorstScorecard;
  readonly after: WorstScorecard;
}

export function storeCells({ cells }: SurvivalReport): StoredCells {
  return cells.flatMap(({ fault, node, scorecard }) => (scorecard ? { fault, node, scorecard } : []));
}

/** A cell is the worst of its seeds. With a seed that the baseline lacks, it can be worse although nothing changed. */
export function coversSeeds({ seeds: was }: Resilience, { seeds: is }: Pick<Resilience, 'seeds'>): boolean {
  return is.first >= was.first && is.first + is.count <= was.first + was.count;
}

/** The grid if the baseline has all its seeds, or else one for each seed that it has. */
export function listComparableGrids(before: Resilience, survival: SurvivalReport): readonly SurvivalReport[] {
  if (coversSeeds(before, survival.resilience)) return [survival];
  return (survival.by_seed ?? [])
    .filter(({ resilience }) => coversSeeds(before, resilience))
    .map(({ cells, resilience }) => ({
      ...survival,
      cells,
      resilience: { ...survival.resilience, ...resilience },
    }));
}

/** Serious damage first, and then the largest moves. */
export function listGridMoves(
  { cells, resilience }: BaselineEntry,
  { survival }: CaseReport,
): readonly GridMove[] {
  if (!cells || !resilience || !survival) return [];
  if (!coversSeeds(resilience, survival.resilience) || !coversSeeds(survival.resilience, resilience))
    return [];
  const parts = pairCells(cells, survival);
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

      before: mergeScorecards(was.map(readScorecard)),
      after: mergeScorecards(cells.map(readScorecard)),
    });
    if (known.size === 0) return [];
    return known.size === row.length && row.every(({ node }) => known.has(node))
      ? row.map((cell) => pair(cell.node, known.get(cell.node)!, [cell]))
      : pair(null, [...known.values()].flat(), row);
  });
}

function listMoves({ name, cells, before, after }: ComparedPart): readonly GridMove[] {
  return scorecardColumns.flatMap((column) => {
    if (haveSameFigure([before], [after], column)) return [];
    const [was, is] = [formatScorecardCell([before], column), formatScorecardCell([after], column)];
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
