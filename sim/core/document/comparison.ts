/** What the advice achieves: the scenario as written beside the fixed one, and what remains. */
import type { Advice, AnswerCell, AnswerRow, AnswerTable } from '../analysis/result/answer.ts';
import { formatNumber } from '../analysis/words/phrases.ts';
import { type Blocks, field } from './blocks.ts';
import type { TableBlock } from './document.ts';
import { listMeasureRows, type MeasureRow, tabulateMeasures } from './measures.ts';

/** One run as written and with the change; undefined without a change. Earlier releases only have the worst figures. */
export function findComparison(advice: Advice | null): AnswerTable | undefined {
  const table = advice?.one_run ?? advice?.comparison ?? advice?.steps;
  return table && table.rows.length > 1
    ? { ...table, rows: [table.rows[0]!, table.rows.at(-1)!] }
    : undefined;
}

/** That table with a row for each measure. */
export function tabulateComparison(advice: Advice): TableBlock | null {
  const table = findComparison(advice);
  return table === undefined ? null : tabulate(table, advice);
}

/** The worst figures of all variations; null if no other run was made. */
export function tabulateWorst(advice: Advice): TableBlock | null {
  const { comparison, one_run: oneRun } = advice;
  return oneRun && comparison && countRuns(comparison) !== undefined ? tabulate(comparison, advice) : null;
}

/** The comparison as a sentence, for answers about several runs. Empty without a change. */
export function formatComparison(
  advice: Advice,
  isShown: (measure: MeasureRow) => boolean = () => true,
): string {
  const table = findComparison(advice);
  if (table === undefined) return '';
  const seed = advice.compared_runs?.[0]?.before.seed;
  const title = seed === undefined ? table.title : table.title.replace('This run', `Seed ${seed}`);
  return `${title}: ${listMeasures(table).filter(isShown).map(formatMeasure).join('; ')}.`;
}

function tabulate(table: AnswerTable, { kind }: Advice): TableBlock {
  const headings = ['as written', kind === 'mitigation' ? 'mitigated' : 'fixed'];
  return tabulateMeasures(table.title, headings, listMeasures(table));
}

function countRuns({ title }: AnswerTable): string | undefined {
  return /^Worst of (\S+) runs/.exec(title)?.[1];
}

function listMeasures(table: AnswerTable): readonly MeasureRow[] {
  const all = [...listMeasureRows(table, countRuns(table)), ...readRemarks(table.rows)];
  const telling = all.filter(({ cells }) => !cells.every(isZero));
  return telling.length > 0 ? telling : all;
}

/** By its text, since a lower bound of zero is not zero. */
function isZero({ text }: AnswerCell): boolean {
  return ['0', 'no', 'none'].includes(text);
}

/** Remarks such as `latency 4 min` or `2 alarms`, as a row. The words that all begin with are its name. */
function readRemarks(rows: readonly AnswerRow[]): readonly MeasureRow[] {
  if (rows[0]!.remark === '') return [];
  const [words = ''] = /^\D+ (?=\d)/.exec(rows[0]!.remark) ?? [];
  const name = rows.every(({ remark }) => remark.startsWith(words)) ? words : '';
  const texts = rows.map(({ remark }) => remark.slice(name.length) || '-');
  return [
    {
      name: name.trim() || 'other effects',
      cells: texts.map((text) => ({ value: null, text, mark: 'none' })),
    },
  ];
}

/** What other runs show of the change, what is left to the user, and what was not tested. */
export function describeRemains(advice: Advice): Blocks {
  const { claims = [], options = [], caveats = [], set = [] } = advice;
  const further = options.map((text) => field('Option', text));
  return [
    field('Checked', claims.find(({ kind }) => kind === 'checked')?.text ?? ''),
    field('Remains', listRemains(advice).join(' ')),
    field('Decide', describeOpenChoice(advice)),
    set.length === 0 && further,
    field('Note', caveats.join(' ')),
  ];
}

/** Empty unless a value is left to the user beside the change. Earlier releases have it among what remains. */
export function describeOpenChoice({ claims, kind, choice }: Advice): string {
  return claims === undefined || kind === 'choice' ? '' : (choice?.sentence ?? '');
}

export function listRemains(advice: Advice | null): readonly string[] {
  if (advice?.claims !== undefined)
    return advice.claims.flatMap(({ kind, text }) => (kind === 'remains' ? text : []));
  // Earlier releases have no claims, and some explained a bad ending in a sentence below the last step.
  const { remark = '' } = advice?.steps?.rows.at(-1) ?? {};
  return advice?.remains ?? (remark.endsWith('.') ? [remark] : []);
}

/** `messages lost 730 → 0`, `duplicates still 3`, `partitioned at the end in 3 → 1 of 9 runs`. */
function formatMeasure({ column, name, cells }: MeasureRow): string {
  const [from, to] = cells.map(({ text }) => text);
  if ((to ?? from) === 'yes') return from === to ? `still ${name}` : name;
  if (to === undefined) return `${name} ${from}`;
  if (from === to) return `${name} still ${to}`;
  if (column !== 'ends' || !to.startsWith('in ') || from === '-') return `${name} ${from} → ${to}`;
  return `${name} in ${formatNumber(cells[0]!.value!)} → ${to.slice('in '.length)}`;
}
