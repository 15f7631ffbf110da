/** What the advice achieves: the scenario as written beside the fixed one, and what remains. */
import type { Advice, AnswerRow, AnswerTable } from '../../analysis/result/answer.ts';
import type { LengthMap } from '../../analysis/result/length-map.ts';
import { capitalise, formatNumber } from '../../text/phrases.ts';
import { listMeasureRows, type MeasureRow } from './measures.ts';
import { buildScorecardTable } from '../scorecard/scorecard-table.ts';
import { describeMapRisk, findMeasure } from '../sweep/map-outcomes.ts';
import { listMapOutcomes, listPlacedMaps } from '../../analysis/sweep/map-outcomes.ts';

/** The user's run as written and with the change; undefined without a tested change. */
export function findComparison(advice: Advice | null): AnswerTable | undefined {
  const before = advice?.step_table?.as_written;
  const after = advice?.step_table?.rows.at(-1)?.run;
  if (before === undefined || after === undefined) return undefined;
  const rows = [before, after].map(({ scorecard, other_metric }) => ({
    name: '',
    runs: [scorecard],
    other_metric,
  }));
  return buildScorecardTable(rows, `Seed ${before.seed}`);
}

/** The comparison as a sentence, for answers about several runs. Empty without a change. */
export function formatComparison(
  advice: Advice,
  isShown: (measure: MeasureRow) => boolean = () => true,
): string {
  const table = findComparison(advice);
  if (table === undefined) return '';
  return `${table.title}: ${listMeasures(table).filter(isShown).map(formatMeasure).join('; ')}.`;
}

function listMeasures(table: AnswerTable): readonly MeasureRow[] {
  const all = [...listMeasureRows(table), ...listOtherMeasures(table.rows)];
  const telling = all.filter(({ cells }) => !cells.every(({ isZero }) => isZero));
  return telling.length > 0 ? telling : all;
}

/** The figure that has no column, such as latency, as a row. */
function listOtherMeasures(rows: readonly AnswerRow[]): readonly MeasureRow[] {
  const name = rows[0]!.other_metric?.name;
  const cells = rows.map(({ other_metric: metric }) => ({
    value: null,
    text: metric?.text ?? '-',
    mark: 'none' as const,
    isZero: metric?.value === 0,
  }));
  return name === undefined ? [] : [{ name, cells }];
}

/** Empty unless a value is left to the user beside the change. */
export function describeOpenChoice({ kind, choice }: Advice): string {
  return kind === 'choice' ? '' : (choice?.sentence ?? '');
}

export function listRemains(advice: Advice | null): readonly string[] {
  const { claims = [], check, step_table: steps } = advice ?? {};
  // Tested steps open with the sentence on the check.
  const ofCheck = check?.passes === false && steps === undefined ? [check.sentence] : [];
  return [...ofCheck, ...claims.flatMap(({ kind, text }) => (kind === 'remains' ? text : []))];
}

/** The last row of `map` has more lengths than the search for the fix, so it states what both have found. */
export function listMapRemains(
  map: LengthMap,
  { claims = [], step_table: steps }: Pick<Advice, 'claims' | 'step_table'>,
): readonly string[] {
  // The fix is only run in the placements that rank.
  const maps = listPlacedMaps(map).filter(({ rows }) => rows.at(-1)!.isFix);
  const outcomes = listMapOutcomes(maps.map(({ rows }) => rows.at(-1)!)).filter((each) => each !== 'clean');
  const measures = outcomes.map(findMeasure);
  return [
    ...outcomes.map((outcome) => {
      const first = maps.find(({ rows }) => listMapOutcomes(rows.slice(-1)).includes(outcome))!;
      return `${capitalise(describeMapRisk(first, first.rows.at(-1)!, outcome))}.`;
    }),
    ...claims
      // What remains in the user's own run is skipped if the table of steps lists it already.
      .filter(({ kind, is_own: isOwn }) => kind === 'remains' && !(isOwn && steps?.open))
      .map(({ measure, text, way_out: wayOut = text }) => (measures.includes(measure) ? wayOut : text)),
  ];
}

/** `messages lost 730 → 0`, `duplicates still 3`, `partitioned at the end in 3 → 1 of 9 runs`. */
function formatMeasure({ column, name, cells }: MeasureRow): string {
  const [from, to] = [cells[0]!, cells.at(-1)!];
  const isSame = from.text === to.text;
  const isEndOfOneRun = column === 'ends' && to.value !== 0 && to.share === undefined;
  if (isEndOfOneRun) return isSame ? `still ${name}` : name;
  if (isSame) return `${name} still ${to.text}`;
  const wasCounted = from.isZero || from.value !== 0;
  if (to.share !== undefined && wasCounted) return `${name} in ${formatNumber(from.value!)} → ${to.share}`;
  return `${name} ${from.text} → ${to.text}`;
}
