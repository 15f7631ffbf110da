/** What the advice achieves: the scenario as written beside the fixed one, and what remains. */
import type { Advice, Answer, AnswerCell, AnswerRow, AnswerTable } from '../analysis/result/answer.ts';
import { impactOrder } from '../analysis/scorecard/impact-order.ts';
import { formatScorecardCell } from '../analysis/scorecard/scorecard-table.ts';
import { formatLengths } from '../analysis/scorecard/scorecard-words.ts';
import { formatNumber, list } from '../analysis/words/phrases.ts';
import { field } from './blocks.ts';
import type { FieldBlock, TableBlock } from './document.ts';
import { listMeasureRows, type MeasureRow, tabulateMeasures } from './measures.ts';

export type ComparedAnswer = Pick<Answer, 'do_this' | 'variations' | 'effects'>;

/** The rows as written and with the whole change. Results of earlier releases only have the steps. */
export function findComparison(advice: Advice | null): AnswerTable | undefined {
  const table = advice?.comparison ?? advice?.steps;
  return (
    table && { ...table, rows: table.rows.filter((_, nth, { length }) => nth === 0 || nth === length - 1) }
  );
}

/** The table with a row for each measure; null if the advice was not tested. For `most`, see `omitCured`. */
export function tabulateComparison(answer: ComparedAnswer, most = Infinity): TableBlock | null {
  const compared = compareMeasures(answer);
  if (compared === null) return null;
  const { title, measures, isChanged } = compared;
  const after = answer.do_this!.kind === 'mitigation' ? 'mitigated' : 'fixed';
  const rows = omitCured(measures, most, answer).map((measure) => addOwnRun(measure, answer));
  return tabulateMeasures(title, isChanged ? ['as written', after] : ['as written'], rows);
}

/** The same as a sentence, for where another table has the room. Empty if the advice was not tested. */
export function formatComparison(answer: ComparedAnswer, isShown?: (measure: MeasureRow) => boolean): string {
  const compared = compareMeasures(answer);
  if (compared === null) return '';
  const { title, measures } = compared;
  const shown = isShown ? measures.filter(isShown) : omitCured(measures, 1, answer);
  return `${title}: ${shown.map(formatMeasure).join('; ')}.`;
}

/** Of more than `most` measures, omits lesser ones that the change brings to zero. Whatever it leaves is kept. */
function omitCured(
  measures: readonly MeasureRow[],
  most: number,
  answer: ComparedAnswer,
): readonly MeasureRow[] {
  const omitted = sortByImpact(measures)
    .slice(1)
    .filter((each) => isZero(each.cells.at(-1)!) && !isInHeadline(each, answer))
    .toReversed()
    .slice(0, Math.max(0, measures.length - most));
  return measures.filter((each) => !omitted.includes(each));
}

/** By its text, since a lower bound of zero is not zero. */
function isZero({ text }: AnswerCell): boolean {
  return ['0', 'no', 'none'].includes(text);
}

/** Those of the scorecard, the gravest first. */
function sortByImpact(measures: readonly MeasureRow[]): readonly MeasureRow[] {
  return impactOrder.flatMap((key) => measures.filter(({ column }) => column === key));
}

function isInHeadline({ column }: MeasureRow, { variations: [own] = [], effects }: ComparedAnswer): boolean {
  if (own === undefined || effects === undefined || column === undefined || column === 'ends') return false;
  if (column === 'outage') return effects[0]?.seconds !== undefined;
  return column === 'lost' || effects[0]?.count === own.scorecard[column];
}

function compareMeasures({ do_this: advice, variations = [] }: ComparedAnswer) {
  const table = findComparison(advice);
  if (table === undefined) return null;
  const [opening = '', runs] = /^Worst of (\S+) runs/.exec(table.title) ?? [];
  const seeds = advice!.comparison === undefined ? advice!.seeds : undefined;
  const covered = variations.filter(({ seed }) => seeds?.includes(seed) ?? true);
  const lengths = covered.flatMap(({ faultSeconds }) => faultSeconds ?? []);
  const hasRange = formatNumber(lengths.length) === runs && new Set(lengths).size > 1;
  const subject = hasRange ? `Worst of ${runs} ${covered[0]!.fault}s, ${formatLengths(lengths)}` : opening;
  const all = [...listMeasureRows(table, runs), ...readRemarks(table.rows)];
  const telling = all.filter(({ cells }) => !cells.every(isZero));
  return {
    title: subject + table.title.slice(opening.length),
    measures: telling.length > 0 ? telling : all,
    isChanged: table.rows.length > 1,
  };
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

/** The headline is about one run and the table about the worst of many, so the row of its figure has both. */
function addOwnRun(measure: MeasureRow, answer: ComparedAnswer): MeasureRow {
  if (!isInHeadline(measure, answer)) return measure;
  const { column, name, cells } = measure;
  const { value, text } = formatScorecardCell([answer.variations![0]!.scorecard], column!);
  return value === null || text === cells[0]!.text
    ? measure
    : { ...measure, name: `${name} (this run: ${text})` };
}

/** What still goes wrong with the change, and the other failures in which it does worse. */
export function describeRemains(advice: Advice | null): FieldBlock {
  // Markdown limits the length of each span.
  return field(
    'Remains',
    listRemains(advice).map((text, nth) => (nth === 0 ? text : ` ${text}`)),
  );
}

export function listRemains(advice: Advice | null): readonly string[] {
  // Earlier releases explained a bad ending in a sentence below the last step.
  const { remark = '' } = advice?.steps?.rows.at(-1) ?? {};
  const { remains = remark.endsWith('.') ? [remark] : [], worse_in: worseIn } = advice ?? {};
  return worseIn ? [...remains, formatOtherFailures(worseIn)] : remains;
}

/** Each failure with the gravest measure that rises. One without a row as written is one that the change misses. */
function formatOtherFailures(table: AnswerTable): string {
  const measures = sortByImpact(listMeasureRows(table));
  const failures = table.rows.flatMap(({ name, role }, nth) => {
    if (role === 'as_it_is') return [];
    const isWorse = table.rows[nth - 1]?.role === 'as_it_is';
    const read = ({ cells }: MeasureRow, row: number): number => cells[row]!.value ?? Infinity;
    // An ending that replaces a worse one (`-`) has not risen.
    const rising = measures.filter((each) =>
      isWorse
        ? each.cells[nth - 1]!.text !== '-' && read(each, nth) > read(each, nth - 1)
        : read(each, nth) > 0,
    );
    // Rounding can hide a rise.
    const risen = rising.find((each) => !isWorse || each.cells[nth]!.text !== each.cells[nth - 1]!.text);
    const cells = risen?.cells.slice(isWorse ? nth - 1 : nth, nth + 1) ?? [];
    const figures = risen ? ` (${formatMeasure({ ...risen, cells })})` : '';
    return { isWorse, text: name.replace(/, (?:changed|fixed)$/, '') + figures };
  });
  const clauses = [true, false].flatMap((isWorse) => {
    const texts = failures.flatMap((each) => (each.isWorse === isWorse ? each.text : []));
    return texts.length === 0 ? [] : `${isWorse ? 'does worse with' : 'is not enough for'} ${list(texts)}`;
  });
  // The title says if the figures count only some of the queues.
  const [, scope] = /, on (.+)/.exec(table.title) ?? [];
  return `${scope === undefined ? 'The' : `On ${scope}, the`} change ${clauses.join(', and ')}.`;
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
