/** Tables of the changes that were tried, and the lines to copy. */
import type { AdviceLine, AnswerTable, SetAnswer, ToolAnswer } from '../../analysis/result/answer.ts';
import { formatCounted } from '../../text/phrases.ts';
import { type Blocks, column, details, group, only, TERMINAL } from './blocks.ts';
import type { Block, ChangesBlock, TableBlock } from './document.ts';
import { describeCells, listMeasureRows, tabulateMeasures } from './measures.ts';
import { nameTableColumns } from '../scorecard/scorecard-table.ts';

const PLACES: Readonly<Partial<Record<AdviceLine['place'], string>>> = {
  queue: 'each queue',
  parameter: 'shovel or upstream',
  shell: 'on the node',
  here: 'your shell',
};

export function describeLines(lines: readonly AdviceLine[] = [], limit?: number): ChangesBlock {
  const items = lines.map(({ place, file, text, steps }) => ({
    place: (file ?? place) + formatSteps(steps),
    placeInWords: (file ?? PLACES[place] ?? place) + formatSteps(steps),
    text,
    isProse: place === 'clients' && file === undefined,
  }));
  return { kind: 'changes', items, limit };
}

function formatSteps(labels: readonly string[] = []): string {
  return labels.length === 0 ? '' : ` (${labels.join(', ')})`;
}

const ROLES = {
  advice: 'recommended',
  in_vain: 'ineffective',
  as_it_is: undefined,
  other: undefined,
} as const;

/** All rows, with the changes that did not help at the end. */
export function describeTable(table: AnswerTable): TableBlock {
  const { title } = table;
  const columns = nameTableColumns(table);
  const rows = table.rows.toSorted((a, b) => Number(a.role === 'in_vain') - Number(b.role === 'in_vain'));
  const measures = listMeasureRows({ ...table, rows });
  const isScorecard = measures.length > 0;
  const names = rows.map(({ name, role }) => (role === 'advice' ? `> ${name}` : name));
  return {
    kind: 'table',
    isChoice: true,
    columns: [column('prose', title), ...columns.map((heading) => column('number', heading))],
    rows: rows.map((row) => ({
      cells: [row.name, ...describeCells(table, row)],
      role: ROLES[row.role],
      remark: row.remark,
      set: row.set,
    })),
    ...(isScorecard && { transposed: tabulateMeasures(title, names, measures) }),
  };
}

/** For Markdown and pages: what helped, beside the unchanged run, and the lines to copy. */
export function describeChoice({ table, do_this: advice }: SetAnswer | ToolAnswer): Block {
  const shown = table && omitIneffective(table);
  return only(['markdown', 'page'], shown && describeTable(shown), describeLines(advice?.lines));
}

/** Null if nothing is left to compare. */
function omitIneffective(table: AnswerTable): AnswerTable | null {
  const rows = table.rows.filter(({ role }) => role !== 'in_vain');
  return rows.some(({ role }) => role !== 'as_it_is') ? { ...table, rows } : null;
}

/** For the terminal: everything that was tried. */
export function describeTried(table: AnswerTable | undefined): Block {
  return only(TERMINAL, table && group(describeTable(table)));
}

/** For pages: what `describeChoice` leaves out. */
export function describeIneffective(table: AnswerTable | undefined): Blocks {
  const rows = table?.rows.filter(({ role }) => role === 'in_vain') ?? [];
  if (table === undefined || rows.length === 0) return null;
  const unchanged = table.rows.filter(({ role }) => role === 'as_it_is');
  const title = `${formatCounted(rows.length, 'other change')} tested, but not recommended`;
  const summary = rows.map(({ name }) => name).join('; ');
  return only(
    'page',
    details({ title, summary }, describeTable({ ...table, rows: [...unchanged, ...rows] })),
  );
}
