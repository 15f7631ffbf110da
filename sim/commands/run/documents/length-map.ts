/** The map of a matrix as text: a row for each configuration, and a column for each length of the fault. */
import type { LengthMap, LengthRow } from '../../../analysis/result/length-map.ts';
import type { SweepReport } from '../../../analysis/sweep/sweep.ts';
import { mergeScorecards } from '../../../analysis/scorecard/scorecard.ts';
import {
  BEYOND_BRIEF,
  type Blocks,
  column,
  group,
  prose,
  remark,
  topic,
  command,
  countRest,
  tint,
  only,
} from '../../../output/document/blocks.ts';
import { CONFIGURATIONS_MAX, MAP_TONES } from '../../../output/document/configurations.ts';
import type { Inline, TableBlock } from '../../../output/document/document.ts';
import { capitalise } from '../../../text/phrases.ts';
import { describeTable } from '../../../output/document/tried-changes.ts';
import { nameFaultKind } from '../../../output/words/fault-nouns.ts';
import {
  classifyMapCell,
  dependsOnLength,
  findWorstColumn,
  isCleanRow,
} from '../../../analysis/sweep/map-outcomes.ts';
import {
  describeMapLengths,
  describeMapMethod,
  formatColumnHeading,
  formatMapCell,
  formatMapLegend,
  nameMapRun,
} from '../../../output/sweep/map-outcomes.ts';
import { formatLengths } from '../../../output/scorecard/scorecard-words.ts';

const LINE_COLUMNS = 80;
/** More need a second table. */
const HEADINGS_MAX = 9;

/**
 * The table of the configurations under the fault as written, for a page. No row is marked as the best, because the map
 * of all lengths decides that.
 */
export function tabulateWritten({ answer }: SweepReport): Blocks {
  if (answer.table === undefined) return null;
  const title = `As written, ${answer.table.title.toLowerCase()}`;
  const rows = answer.table.rows.map((row) => ({ ...row, role: 'other' as const }));
  return describeTable({ ...answer.table, title, rows });
}

/** `taken` is the recommended row. */
export function describeMap(map: LengthMap, taken: number | null): Blocks {
  if (!dependsOnLength(map))
    return remark(
      'Other lengths',
      `Each configuration has the same kind of outcome in ${describeMapLengths(map)}.`,
    );
  return group(tabulateWithLegend(map, taken));
}

/** The maps of the other placements on which the answer depends. */
export function describePlacements(map: LengthMap, taken: number | null): Blocks {
  return map.placements?.map((moved) =>
    group(
      prose(`The same ${nameFaultKind(map.fault)} ${moved.where}:`),
      tabulateWithLegend(moved, taken, dependsOnLength(map) ? map.rows : []),
      only(BEYOND_BRIEF, explainCell(moved, moved.weakRow, findWorstColumn(moved.rows[moved.weakRow]!)!)),
    ),
  );
}

function tabulateWithLegend(map: LengthMap, taken: number | null, explained?: readonly LengthRow[]): Blocks {
  const spans = map.columns.map((_, nth) => [nth]);
  const joined = joinToFit(map, joinToFit(map, spans, false), true);
  return [
    only('brief', tabulateMap(map, joined, taken)),
    only(BEYOND_BRIEF, tabulateMap(map, spans, taken)),
    prose([tint('muted', `${describeMapMethod(map)} ${formatMapLegend(map, explained)}`.trimEnd())]),
  ];
}

/** The places of neighbouring lengths that share a column. */
type LengthSpan = readonly number[];

function formatSpan({ columns }: LengthMap, span: LengthSpan): string {
  if (span.length === 1) return formatColumnHeading(columns[span[0]!]!);
  const mark = span.some((nth) => columns[nth]!.isWritten) ? '*' : '';
  return (
    formatLengths(
      span.map((nth) => columns[nth]!.seconds!),
      '-',
    ) + mark
  );
}

function mergeCells({ cells }: LengthRow, span: LengthSpan) {
  const scorecards = span.flatMap((nth) => cells[nth]?.scorecard ?? []);
  return scorecards.length === 0 ? null : { scorecard: mergeScorecards(scorecards) };
}

function measureWidth(map: LengthMap, spans: readonly LengthSpan[]): number {
  const { rows } = map;
  return [
    [formatCorner(map), ...rows.map(({ label }) => label)],
    ...spans.map((span) => [
      formatSpan(map, span),
      ...rows.map((row) => formatMapCell(mergeCells(row, span))),
    ]),
  ].reduce((sum, texts) => sum + 2 + Math.max(...texts.map(({ length }) => length)), 0);
}

/** While the map is too wide, neighbours with the same outcomes share a column. */
function joinToFit(
  map: LengthMap,
  spans: readonly LengthSpan[],
  joinsWritten: boolean,
): readonly LengthSpan[] {
  const { columns, rows } = map;
  const kinds = spans.map((span) =>
    columns[span[0]!]!.isWritten && (!joinsWritten || columns[span[0]!]!.seconds === null)
      ? 'written'
      : rows.map((row) => classifyMapCell(mergeCells(row, span))).join(),
  );
  const nth = kinds.findIndex((kind, at) => kind === kinds[at + 1]);
  if (measureWidth(map, spans) <= LINE_COLUMNS || nth === -1) return spans;
  return joinToFit(map, spans.toSpliced(nth, 2, [...spans[nth]!, ...spans[nth + 1]!]), joinsWritten);
}

function formatCorner({ fault }: LengthMap): string {
  return `${capitalise(nameFaultKind(fault))} of`;
}

function tabulateMap(map: LengthMap, spans: readonly LengthSpan[], taken: number | null): Blocks {
  const { rows } = map;
  const shown = [...rows.entries()].filter(
    ([nth, { isFix }]) => nth < CONFIGURATIONS_MAX || nth === taken || isFix,
  );
  const headings = spans.map((span) => formatSpan(map, span));
  const describeCell = (row: LengthRow, span: LengthSpan): Inline => {
    const cell = mergeCells(row, span);
    return [tint(MAP_TONES[classifyMapCell(cell)], formatMapCell(cell))];
  };
  const byLength: TableBlock = {
    kind: 'table',
    isChoice: true,
    isByMeasure: true,
    columns: [
      column('prose', formatCorner(map)),
      ...shown.map(([nth, { label }]) => column('number', nth === taken ? `> ${label}` : label)),
    ],
    rows: spans.map((span, nth) => ({
      cells: [headings[nth]!, ...shown.map(([, row]) => describeCell(row, span))],
    })),
  };
  return [
    {
      kind: 'table',
      isChoice: true,
      // Long names then get a line of their own, but too many columns need a second table.
      isByMeasure: headings.length > HEADINGS_MAX,
      columns: [column('prose', formatCorner(map)), ...headings.map((each) => column('number', each))],
      rows: shown.map(([nth, row]) => ({
        cells: [row.label, ...spans.map((span) => describeCell(row, span))],
        ...(nth === taken && headings.length <= HEADINGS_MAX && { role: 'recommended' as const }),
      })),
      // The transposed map is only offered if the map fits the usual width, so only a narrow terminal uses it.
      ...(headings.length <= HEADINGS_MAX &&
        measureWidth(map, spans) <= LINE_COLUMNS && { transposed: byLength }),
    },
    countRest(rows.length - shown.length, 'in the report'),
  ];
}

/** The run that tells most: the worst of the best configuration, or, if that is clean, of the worst one. */
export function findTellingCell(
  { rows }: LengthMap,
  { recommendations: [choice], worst }: SweepReport,
  places: readonly number[] = [...rows.keys()],
) {
  const order = [choice?.cell, choice?.losers[0], worst[0]?.cell, ...places]
    .map((place = -1) => places.indexOf(place))
    .filter((nth) => nth !== -1 && findWorstColumn(rows[nth]!) !== undefined);
  const row = order.find((nth) => !isCleanRow(rows[nth]!)) ?? order[0];
  return row === undefined ? null : { row, column: findWorstColumn(rows[row]!)! };
}

export function explainMap(map: LengthMap, sweep: SweepReport): Blocks {
  const { row, column: nth } = findTellingCell(map, sweep)!;
  return explainCell(map, row, nth);
}

function explainCell(map: LengthMap, row: number, nth: number): Blocks {
  const { why, command: rerun } = map.rows[row]!.cells[nth]!.run;
  return topic('Why', prose(`With ${nameMapRun(map, row, nth)}: ${why}`.trimEnd()), command('', rerun));
}
