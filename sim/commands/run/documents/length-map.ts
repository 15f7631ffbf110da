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
  findWorstColumn,
  isCleanRow,
  type ScoredCell,
} from '../../../analysis/sweep/map-outcomes.ts';
import {
  describeMapMethod,
  formatColumnHeading,
  markColumns,
  nameMapRun,
} from '../../../output/sweep/map-outcomes.ts';
import { formatCellFigures, listFigureNotes } from '../../../output/sweep/map-figures.ts';
import { formatLengths } from '../../../output/scorecard/scorecard-words.ts';

const LINE_COLUMNS = 80;
const GAP_COLUMNS = 2;

/**
 * The table of the configurations under the fault as written, for a page and `--details`. No row is marked as the best, because the map
 * of all lengths decides that.
 */
export function tabulateWritten({ answer }: SweepReport): Blocks {
  if (answer.table === undefined) return null;
  const title = `As written, ${answer.table.title.toLowerCase()}`;
  const rows = answer.table.rows.map((row) => ({ ...row, role: 'other' as const }));
  return describeTable({ ...answer.table, title, rows });
}

/** `taken` are the recommended rows. */
export function describeMap(map: LengthMap, taken: readonly number[]): Blocks {
  const notes = [
    'Each cell: messages lost / longest outage.',
    describeMapMethod(map),
    ...listFigureNotes(map.rows),
  ];
  return group(tabulateWithNotes(map, taken, notes));
}

/** The maps of other placements. The brief answer only has those that changed the choice. */
export function describePlacements(map: LengthMap, taken: readonly number[]): Blocks {
  const known = listFigureNotes(map.rows);
  return map.placements?.map((moved) => {
    const notes = listFigureNotes(moved.rows).filter((each) => !known.includes(each));
    const shown = group(
      prose(`The same ${nameFaultKind(map.fault)} ${moved.where}:`),
      tabulateWithNotes(moved, taken, [describeMapMethod(moved), ...notes]),
      only(BEYOND_BRIEF, explainCell(moved, moved.weakRow, findWorstColumn(moved.rows[moved.weakRow]!)!)),
    );
    return moved.changesChoice ? shown : only(BEYOND_BRIEF, shown);
  });
}

function tabulateWithNotes(map: LengthMap, taken: readonly number[], notes: readonly string[]): Blocks {
  const spans = map.columns.map((_, nth) => [nth]);
  return [
    only('brief', tabulateMap(map, joinToFit(map, spans), taken)),
    only(BEYOND_BRIEF, tabulateMap(map, spans, taken)),
    prose([tint('muted', notes.join(' '))]),
  ];
}

/** The places of neighbouring lengths that share a column. */
type LengthSpan = readonly number[];

function formatSpan(map: LengthMap, span: LengthSpan): string {
  const columns = span.map((nth) => map.columns[nth]!);
  if (columns.length === 1) return formatColumnHeading(columns[0]!);
  const lengths = columns.map(({ seconds }) => seconds!);
  return formatLengths(lengths, '-') + markColumns(columns);
}

/** The cells of a span have the same outcome, so either all of them have figures, or none. */
function mergeCells({ cells }: LengthRow, span: LengthSpan): ScoredCell {
  const scorecards = span.flatMap((nth) => cells[nth]?.scorecard ?? []);
  return scorecards.length === 0 ? cells[span[0]!] : { scorecard: mergeScorecards(scorecards) };
}

/** The texts of the table: the headings, and then a line for each configuration. */
function listLines(
  map: LengthMap,
  spans: readonly LengthSpan[],
  isTight: boolean,
): readonly (readonly string[])[] {
  return [
    [formatCorner(map), ...spans.map((span) => formatSpan(map, span))],
    ...map.rows.map((row) => [
      row.label,
      ...spans.map((span) => formatCellFigures(mergeCells(row, span), isTight)),
    ]),
  ];
}

function measureLongest(texts: readonly string[]): number {
  return GAP_COLUMNS + Math.max(...texts.map(({ length }) => length));
}

/** Whether the table fits a terminal with a line for each configuration, or else with one for each length. */
function chooseLayout(
  map: LengthMap,
  spans: readonly LengthSpan[],
  isTight = false,
): 'by_configuration' | 'by_length' | null {
  const lines = listLines(map, spans, isTight);
  const columns = lines[0]!.map((_, nth) => lines.map((line) => line[nth]!));
  const fits = (texts: typeof lines): boolean =>
    texts.reduce((sum, each) => sum + measureLongest(each), 0) <= LINE_COLUMNS;
  if (fits(columns)) return 'by_configuration';
  return fits(lines) ? 'by_length' : null;
}

/**
 * While the map is too wide, neighbours with the same traffic and outcomes share a column, which has their worst
 * figures. The written length keeps its own, because the timelines show it.
 */
function joinToFit(map: LengthMap, spans: readonly LengthSpan[]): readonly LengthSpan[] {
  const kinds = spans.map((span) => {
    const { isWritten, hasLightTraffic } = map.columns[span[0]!]!;
    return [
      isWritten,
      hasLightTraffic,
      ...map.rows.map((row) => classifyMapCell(mergeCells(row, span))),
    ].join();
  });
  const nth = kinds.findIndex((kind, at) => kind === kinds[at + 1]);
  if (chooseLayout(map, spans) !== null || nth === -1) return spans;
  return joinToFit(map, spans.toSpliced(nth, 2, [...spans[nth]!, ...spans[nth + 1]!]));
}

function formatCorner({ fault }: LengthMap): string {
  return `${capitalise(nameFaultKind(fault))} of`;
}

function tabulateMap(map: LengthMap, spans: readonly LengthSpan[], taken: readonly number[]): Blocks {
  const { rows } = map;
  const shown = [...rows.entries()].filter(
    ([nth, { isFix }]) => nth < CONFIGURATIONS_MAX || taken.includes(nth) || isFix,
  );
  const headings = spans.map((span) => formatSpan(map, span));
  const isTight = chooseLayout(map, spans) === null;
  const describeCell = (row: LengthRow, span: LengthSpan): Inline => {
    const cell = mergeCells(row, span);
    return [tint(MAP_TONES[classifyMapCell(cell)], formatCellFigures(cell, isTight))];
  };
  const mark = (nth: number): string => (taken.includes(nth) ? `> ${rows[nth]!.label}` : rows[nth]!.label);
  const byLength: TableBlock = {
    kind: 'table',
    isChoice: true,
    isByMeasure: true,
    columns: [column('prose', formatCorner(map)), ...shown.map(([nth]) => column('number', mark(nth)))],
    rows: spans.map((span, nth) => ({
      cells: [headings[nth]!, ...shown.map(([, row]) => describeCell(row, span))],
    })),
  };
  const layout = chooseLayout(map, spans, isTight);
  // A terminal continues a table that fits in neither layout below, and marks no rows of such a table itself.
  const isContinued = layout === null;
  return [
    {
      kind: 'table',
      isChoice: true,
      isByMeasure: isContinued,
      columns: [column('prose', formatCorner(map)), ...headings.map((each) => column('number', each))],
      rows: shown.map(([nth, row]) => ({
        cells: [isContinued ? mark(nth) : row.label, ...spans.map((span) => describeCell(row, span))],
        ...(taken.includes(nth) && !isContinued && { role: 'recommended' as const }),
      })),
      ...(!isContinued && { transposed: byLength }),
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
