/** Rearranges a table of figures that is too wide, so that none of its rows wraps. */
import { listSpans } from '../blocks.ts';
import type { Inline, TableBlock } from '../document.ts';
import { measureText } from './lines.ts';

export interface SplitTable {
  readonly parts: readonly TableBlock[];
  /** Lines below the parts: what numbered headings stand for, and remarks. */
  readonly notes: readonly Inline[];
}

/** Between two columns, and before a row that may be marked. */
const GAP_COLUMNS = 2;

/** In order of preference: as it is, transposed, in several parts, or transposed with numbers for long names. */
export function splitTable(table: TableBlock, room: number): SplitTable {
  const { transposed, rows } = table;
  const parts = splitColumns(table, transposed ? room - GAP_COLUMNS : room);
  if (transposed === undefined || measureWidth(table) + GAP_COLUMNS <= room) return { parts, notes: [] };
  const names = transposed.columns.slice(1).map(({ heading }) => heading);
  const explain = (nth: number) => {
    const { remark } = rows[nth]!;
    return remark ? [names[nth]!, ': ', ...listSpans(remark)] : [names[nth]!];
  };
  if (measureWidth(transposed) <= room)
    return { parts: [transposed], notes: rows.flatMap(({ remark }, nth) => (remark ? [explain(nth)] : [])) };
  if (rows.length > transposed.rows.length && parts.every((part) => measureWidth(part) + GAP_COLUMNS <= room))
    return { parts, notes: [] };
  const columns = transposed.columns.map((each, nth) =>
    nth === 0 ? each : { ...each, heading: `[${nth}]` },
  );
  return {
    parts: splitColumns({ ...transposed, columns }, room),
    notes: rows.map((_, nth) => [`[${nth + 1}] `, ...explain(nth)]),
  };
}

/** Each part repeats the names, and the last one has the remarks. */
function splitColumns(table: TableBlock, room: number): readonly TableBlock[] {
  const { columns, rows, transposed } = table;
  // A table with up to two figures in a row stays whole, so that they can be compared. A name that is too long gets a
  // line of its own instead.
  if (columns.length <= 3 && transposed === undefined) return [table];
  const select = (from: number, to: number): TableBlock => ({
    ...table,
    columns: [columns[0]!, ...columns.slice(from, to)],
    rows: rows.map((row) => ({
      ...row,
      cells: [row.cells[0]!, ...row.cells.slice(from, to)],
      remark: to < columns.length ? undefined : row.remark,
    })),
  });
  const starts = [1];
  for (let nth = 2; nth < columns.length; nth += 1)
    if (measureWidth(select(starts.at(-1)!, nth + 1)) > room) starts.push(nth);
  return starts.map((from, nth) => select(from, starts[nth + 1] ?? columns.length));
}

/** The title does not count, since a long one gets a line of its own. */
function measureWidth({ columns, rows }: TableBlock): number {
  return columns.reduce((sum, { heading }, nth) => {
    const texts = [nth === 0 ? '' : heading, ...rows.map(({ cells }) => cells[nth] ?? '')];
    return sum + GAP_COLUMNS + Math.max(...texts.map((text) => measureText(text)));
  }, -GAP_COLUMNS);
}
