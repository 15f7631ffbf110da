/** Tables of scorecards with a row for each measure, which stay narrow however much goes wrong. */
import type { AnswerCell, AnswerTable, AnswerRow, RowRunCounts } from '../../analysis/result/answer.ts';
import type { ScorecardColumn } from '../../analysis/result/scorecard-columns.ts';
import { type BadEnding, badEndings } from '../../analysis/scorecard/scorecard.ts';
import { column, strong, tint } from './blocks.ts';
import type { Inline, TableBlock } from './document.ts';
import { OUTAGE_MIN_SECONDS } from '../../analysis/result/ordering.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import { endingNames, formatBadEndings, nameColumn } from '../scorecard/scorecard-table.ts';

export interface MeasureRow {
  /** Absent for a measure that the scorecard does not have, such as latency. */
  readonly column?: ScorecardColumn;
  /** With its unit: `messages lost`. */
  readonly name: string;
  /** One for each row of the scorecard table. */
  readonly cells: readonly MeasureCell[];
}

interface MeasureCell extends AnswerCell {
  /** False for a lower bound of zero, and for a bad ending that a worse one may hide. */
  readonly isZero: boolean;
  /** For a bad ending of some among several runs: `2 of 9 runs`. */
  readonly share?: string;
}

/** Empty if the table is not one of scorecards. `runs` is the number of runs in each row, if all have the same. */
export function listMeasureRows(
  { column_keys: keys = [], rows }: AnswerTable,
  runs?: number,
): readonly MeasureRow[] {
  return keys.flatMap((key, nth): MeasureRow | readonly MeasureRow[] => {
    const counts = rows.map((row) => row.run_counts!);
    if (key === 'ends') return splitEndings(counts, runs);
    const cells = rows.map((row, at) => toMeasureCell(key, row.cells[nth]!, counts[at]!));
    return { column: key, name: MEASURE_NAMES[key] ?? `messages ${nameColumn(key, cells)}`, cells };
  });
}

const MEASURE_NAMES: Partial<Record<ScorecardColumn, string>> = {
  duplicates: 'duplicates',
  outage: 'longest outage',
  not_recovered: 'clients not recovered',
};

function toMeasureCell(
  key: ScorecardColumn,
  cell: AnswerCell,
  { total, incomplete, endless }: RowRunCounts,
): MeasureCell {
  const { value } = cell;
  if (key !== 'outage' || total === 0) return { ...cell, isZero: value === 0 && incomplete === 0 };
  if (value === null)
    return {
      ...cell,
      text: endless === undefined ? 'never ends' : `no end in ${formatShare(endless)}`,
      isZero: false,
    };
  return { ...cell, isZero: value < OUTAGE_MIN_SECONDS };
}

/** The cells of a row for people, with the unit of its endings: `partitioned in 2 runs`. */
export function describeCells(
  { column_keys: keys }: AnswerTable,
  { cells, run_counts: counts }: AnswerRow,
): readonly Inline[] {
  return cells.map(
    (cell, nth) => (keys?.[nth] === 'ends' && formatBadEndings(counts!, formatShare)) || describeCell(cell),
  );
}

function formatShare(count: number, runs?: number): string {
  return runs === undefined
    ? formatCounted(count, 'run')
    : `${formatNumber(count)} of ${formatCounted(runs, 'run')}`;
}

/** A row for each bad ending. */
function splitEndings(counts: readonly RowRunCounts[], runs?: number): readonly MeasureRow[] {
  return badEndings
    .filter((ending) => counts.some(({ endings }) => ending in endings))
    .map((ending) => ({
      column: 'ends',
      name: `${endingNames[ending]} at the end`,
      cells: counts.map((each) => toEndingCell(ending, each, runs)),
    }));
}

function toEndingCell(
  ending: BadEnding,
  { total, incomplete, endings }: RowRunCounts,
  runs?: number,
): MeasureCell {
  const cell = { value: endings[ending] ?? 0, mark: 'none', isZero: false } as const;
  if (cell.value > 0) {
    const share = formatShare(cell.value, runs);
    return total === 1 ? { ...cell, text: 'yes' } : { ...cell, text: `in ${share}`, share };
  }
  if (incomplete > 0 && Object.keys(endings).length === 0) return { ...cell, text: 'unknown' };
  return total === 0 ? { ...cell, text: '-' } : { ...cell, text: 'no', isZero: true };
}

export function tabulateMeasures(
  title: string,
  headings: readonly string[],
  measures: readonly Pick<AnswerRow, 'name' | 'cells'>[],
): TableBlock {
  return {
    kind: 'table',
    isChoice: true,
    isByMeasure: true,
    columns: [column('prose', title), ...headings.map((heading) => column('number', heading))],
    rows: measures.map(({ name, cells }) => ({ cells: [name, ...cells.map(describeCell)] })),
  };
}

function describeCell({ text, mark }: AnswerCell): Inline {
  if (mark === 'better') return [strong(`✓ ${text}`)];
  return mark === 'lost' ? [tint('lost', text)] : text;
}
