/** The map of a matrix as text: a row for each configuration, and a column for each length of the fault. */
import type { LengthMap } from '../../../analysis/result/length-map.ts';
import {
  classifyMapCell,
  dependsOnLength,
  describeMapLengths,
  describeMapMethod,
  findWorstColumn,
  formatColumnHeading,
  formatMapLegend,
  formatRowOutage,
  isCleanRow,
  MAP_OUTCOMES,
  mergeScorecards,
  nameMapRun,
  summariseWorst,
  type SweepCell,
  type SweepReport,
} from '../../../analysis/verdict/index.ts';
import {
  type Blocks,
  column,
  group,
  field,
  command,
  countRest,
  tint,
  only,
  TERMINAL,
} from '../../../document/blocks.ts';
import { tabulateConfigurations, CONFIGURATIONS_MAX, MAP_TONES } from '../../../document/configurations.ts';
import { capitalise } from '../../../analysis/words/phrases.ts';
import { describeTable } from '../../../document/tried-changes.ts';

/** So many fit into 80 columns. */
const HEADINGS_MAX = 9;
/** The whole scorecards of more configurations would push the map off the screen. */
const SIDE_BY_SIDE_MAX = 4;

/** No row is marked, because the written fault does not rank. */
export function tabulateWritten({ answer, cells }: SweepReport): Blocks {
  if (answer.trials === undefined) return null;
  const title = `As written, ${answer.trials.title.toLowerCase()}`;
  const rows = answer.trials.rows.map((row) => ({ ...row, role: 'other' as const }));
  const trials = { ...answer.trials, title, rows };
  const isLong = cells.length > SIDE_BY_SIDE_MAX;
  const summarise = ({ scorecards }: SweepCell): string =>
    scorecards.length === 0 ? '-' : summariseWorst(mergeScorecards(scorecards), 2) || 'nothing lost';
  return [
    only('page', describeTable(trials)),
    only(
      isLong ? ['full', 'markdown'] : [...TERMINAL, 'markdown'],
      tabulateConfigurations({ ...answer, trials }),
    ),
    isLong &&
      only('brief', {
        kind: 'table',
        limit: CONFIGURATIONS_MAX,
        columns: [column('text', title), column('prose', '')],
        rows: cells.map((cell) => ({ cells: [cell.name, summarise(cell)] })),
      }),
  ];
}

/** `taken` is the recommended row. */
export function describeMap(map: LengthMap, taken: number | null): Blocks {
  if (!dependsOnLength(map))
    return field('Varied', `Each configuration has the same kind of outcome in ${describeMapLengths(map)}.`);
  return [
    group(tabulateMap(map, taken)),
    field('Legend', `${formatMapLegend(map)} ${describeMapMethod(map)}`),
  ];
}

function tabulateMap({ fault, columns, rows }: LengthMap, taken: number | null): Blocks {
  const shown = [...rows.entries()].filter(
    ([nth, { isFix }]) => nth < CONFIGURATIONS_MAX || nth === taken || isFix,
  );
  const headings = [...columns.map(formatColumnHeading), 'outage'];
  return [
    {
      kind: 'table',
      isChoice: true,
      // Long names then get a line of their own, but too many columns need a second table.
      isByMeasure: headings.length > HEADINGS_MAX,
      columns: [
        column('prose', `${capitalise(fault)} of`),
        ...headings.map((each) => column('number', each)),
      ],
      rows: shown.map(([nth, row]) => ({
        cells: [
          row.label,
          ...row.cells.map(classifyMapCell).map((each) => [tint(MAP_TONES[each], MAP_OUTCOMES[each].word)]),
          formatRowOutage(row),
        ],
        ...(nth === taken && headings.length <= HEADINGS_MAX && { role: 'recommended' as const }),
      })),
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
  const { why, command: rerun } = map.rows[row]!.cells[nth]!;
  return [field('Why', `With ${nameMapRun(map, row, nth)}: ${why}`.trimEnd()), command('', rerun)];
}
