/** What the advice achieves: the scenario as written beside the fixed one, and what remains. */
import type { Advice, Answer, AnswerRow, AnswerTable } from '../analysis/result/answer.ts';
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

/** The table with a row for each measure; null if the advice was not tested. */
export function tabulateComparison(answer: ComparedAnswer): TableBlock | null {
  const compared = compareMeasures(answer);
  if (compared === null) return null;
  const { title, measures, isChanged } = compared;
  const after = answer.do_this!.kind === 'mitigation' ? 'mitigated' : 'fixed';
  const rows = measures.map((measure) => addOwnRun(measure, answer));
  return tabulateMeasures(title, isChanged ? ['as written', after] : ['as written'], rows);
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
  return {
    title: subject + table.title.slice(opening.length),
    measures: [...listMeasureRows(table, runs), ...readRemarks(table.rows)],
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
function addOwnRun(measure: MeasureRow, { variations = [], effects = [] }: ComparedAnswer): MeasureRow {
  const { column, name, cells } = measure;
  if (variations[0] === undefined || column === undefined || column === 'ends') return measure;
  const { value, text } = formatScorecardCell([variations[0].scorecard], column);
  const isStated = column === 'outage' ? effects[0]?.seconds !== undefined : effects[0]?.count === value;
  const differs = (isStated || column === 'lost') && text !== cells[0]!.text;
  return differs ? { ...measure, name: `${name} (this run: ${text})` } : measure;
}

/** What still goes wrong with the change, and the other failures in which it does worse. */
export function describeRemains(advice: Advice | null): FieldBlock {
  // Earlier releases explained a bad ending in a sentence below the last step.
  const { remark = '' } = advice?.steps?.rows.at(-1) ?? {};
  const { remains = remark.endsWith('.') ? [remark] : [], worse_in: worseIn } = advice ?? {};
  return field('Remains', [...remains, ...(worseIn ? [formatOtherFailures(worseIn)] : [])].join(' '));
}

/** Each failure with the gravest measure that rises. One without a row as written is one that the change misses. */
function formatOtherFailures(table: AnswerTable): string {
  const measures = listMeasureRows(table).toSorted(
    (a, b) => impactOrder.indexOf(a.column!) - impactOrder.indexOf(b.column!),
  );
  const failures = table.rows.flatMap(({ name, role }, nth) => {
    if (role === 'as_it_is') return [];
    const isWorse = table.rows[nth - 1]?.role === 'as_it_is';
    const read = ({ cells }: MeasureRow, row: number): number => cells[row]!.value ?? Infinity;
    const risen = measures.find((each) => read(each, nth) > (isWorse ? read(each, nth - 1) : 0));
    const cells = risen?.cells.slice(isWorse ? nth - 1 : nth, nth + 1) ?? [];
    const figures = risen ? ` (${formatMeasure({ ...risen, cells })})` : '';
    return { isWorse, text: name.replace(/, (?:changed|fixed)$/, '') + figures };
  });
  const clauses = [true, false].flatMap((isWorse) => {
    const texts = failures.flatMap((each) => (each.isWorse === isWorse ? each.text : []));
    return texts.length === 0 ? [] : `${isWorse ? 'does worse with' : 'is not enough for'} ${list(texts)}`;
  });
  return `The change ${clauses.join(', and ')}.`;
}

/** `messages lost: 730 → 0`. */
function formatMeasure({ name, cells }: MeasureRow): string {
  return `${name}: ${cells.map(({ text }) => text).join(' → ')}`;
}
