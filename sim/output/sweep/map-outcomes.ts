/** What the cells of a map show, in a word for tables and charts, and in a phrase for sentences. */
import type { LengthMap, LengthRow, LengthColumn } from '../../analysis/result/length-map.ts';
import { formatLength, formatLengths, describeFaultLengths } from '../scorecard/scorecard-words.ts';
import { list, formatCounted, formatNumber } from '../../text/phrases.ts';
import {
  classifyMapCell,
  isCleanRow,
  listMapOutcomes,
  listShownOutcomes,
  type MapOutcome,
  readMapOutcome,
  type ScoredCell,
} from '../../analysis/sweep/map-outcomes.ts';
import { nameOneFault } from '../words/fault-nouns.ts';

interface OutcomeEntry {
  readonly word: string;
  readonly meaning: string;
  /** What follows a number of such messages, if that is not `meaning`. */
  readonly counted?: string;
  /** Follows "A partition of 60 s can". */
  readonly effect: string;
}

export const MAP_OUTCOMES = {
  lost: {
    word: 'lost',
    meaning: 'messages lost',
    counted: 'lost',
    effect: 'lose messages',
  },
  at_stake: {
    word: 'risk',
    meaning: 'lost if the other side of a split-brain wins',
    effect: 'lose messages',
  },
  dropped: {
    word: 'drop',
    meaning: 'messages dropped',
    counted: 'dropped',
    effect: 'get messages dropped',
  },
  partitioned: {
    word: 'split',
    meaning: 'stays partitioned',
    effect: 'leave the cluster partitioned',
  },
  down: {
    word: 'down',
    meaning: 'a node or queue stays down',
    effect: 'leave a node or queue down',
  },
  stuck: {
    word: 'stuck',
    meaning: 'messages stuck',
    counted: 'stuck',
    effect: 'leave messages stuck',
  },
  stalled: {
    word: 'stall',
    meaning: 'clients do not recover',
    effect: 'stall clients for good',
  },
  unconfirmed: {
    word: 'unconfirmed',
    meaning: 'messages unconfirmed',
    counted: 'unconfirmed',
    effect: 'leave messages unconfirmed',
  },
  unknown: {
    word: '?',
    meaning: 'a run did not finish',
    effect: 'have an unknown outcome',
  },
  parked: {
    word: 'parked',
    meaning: 'messages parked',
    counted: 'parked',
    effect: 'park messages',
  },
  clean: {
    word: '·',
    meaning: 'nothing lost or stuck',
    effect: 'pass without damage',
  },
  not_run: {
    word: '-',
    meaning: 'not run',
    effect: 'have an unknown outcome',
  },
} as const satisfies Record<MapOutcome, OutcomeEntry>;

/** Returns a word such as `lost`, or a meaning such as `59 lost`. */
export function formatMapCell(cell: ScoredCell, form: 'word' | 'meaning' = 'word'): string {
  const outcome = classifyMapCell(cell);
  const entry: OutcomeEntry = MAP_OUTCOMES[outcome];
  const count = form === 'meaning' && cell && readMapOutcome(outcome, cell.scorecard);
  return typeof count === 'number' ? `${formatNumber(count)} ${entry.counted ?? entry.meaning}` : entry[form];
}

/** The measure of a claim about this outcome. */
export function findMeasure(outcome: MapOutcome): string {
  const columns: Partial<Record<MapOutcome, string>> = {
    partitioned: 'ends',
    down: 'ends',
    stalled: 'not_recovered',
  };
  return columns[outcome] ?? outcome;
}

function formatWhere({ where }: LengthMap): string {
  return where === undefined ? '' : ` ${where}`;
}

/** The most outcomes that a sentence names. The table has the others. */
const OUTCOMES_MAX = 2;

/** `messages lost at 60 s, stays partitioned at 75 to 85 s`. */
export function describeMapRow(map: LengthMap, row: LengthRow): string {
  if (isCleanRow(row)) return MAP_OUTCOMES.clean.meaning;
  const parts = listMapOutcomes([row])
    .filter((outcome) => outcome !== 'clean')
    .slice(0, OUTCOMES_MAX)
    .map((outcome) => `${MAP_OUTCOMES[outcome].meaning} at ${list(listStretches(map, row, outcome))}`);
  return parts.join(', ') + formatWhere(map);
}

/** `a partition of 60 to 68 s can still lose messages`. By default, the worst outcome of the row. */
export function describeMapRisk(
  map: LengthMap,
  row: LengthRow,
  outcome = listMapOutcomes([row])[0]!,
): string {
  const lengths = listStretches(map, row, outcome).join(' or ');
  return `${nameOneFault(map.fault)} of ${lengths}${formatWhere(map)} can still ${MAP_OUTCOMES[outcome].effect}`;
}

function listStretches({ columns }: LengthMap, { cells }: LengthRow, outcome: MapOutcome): readonly string[] {
  const stretches: number[][] = [[]];
  for (const [nth, cell] of cells.entries())
    if (classifyMapCell(cell) === outcome) stretches.at(-1)!.push(columns[nth]!.seconds!);
    else stretches.push([]);
  return stretches.filter(({ length }) => length > 0).map((seconds) => formatLengths(seconds));
}

/** `partitions of 22 to 150 s`. */
export function describeMapLengths({ fault, columns }: LengthMap): string {
  return describeFaultLengths(
    fault,
    columns.flatMap(({ seconds }) => seconds ?? []),
  );
}

/** `autoheal, a partition of 60 s, seed 3`. */
export function nameMapRun(map: LengthMap, row: number, column: number): string {
  const { fault, columns, rows } = map;
  const { name, cells } = rows[row]!;
  const { seconds, hasLightTraffic } = columns[column]!;
  const length = seconds === null ? [] : [describeFaultLengths(fault, [seconds]) + formatWhere(map)];
  return [
    name,
    ...length,
    ...(hasLightTraffic ? ['light traffic'] : []),
    `seed ${cells[column]!.run.seed}`,
  ].join(', ');
}

export function formatColumnHeading(column: LengthColumn): string {
  return column.seconds === null ? 'as written' : formatLength(column.seconds) + markColumns([column]);
}

/** The signs after a length, which `describeMapMethod` explains. */
export function markColumns(columns: readonly LengthColumn[]): string {
  const light = columns.some(({ hasLightTraffic }) => hasLightTraffic) ? '†' : '';
  return (columns.some(({ isWritten }) => isWritten) ? '*' : '') + light;
}

/** `split: stays partitioned.` Empty for a word that says it all. */
export function explainMapWord(outcome: MapOutcome): string {
  const { word, meaning } = MAP_OUTCOMES[outcome];
  if (meaning === `messages ${word}`) return '';
  const reason = outcome === 'not_run' ? ', because that configuration could no longer win' : '';
  return `${word}${word.length > 1 ? ':' : ''} ${meaning}${reason}.`;
}

export function formatMapLegend({ rows }: LengthMap): string {
  return listShownOutcomes(rows).map(explainMapWord).filter(Boolean).join(' ');
}

export function describeMapMethod({ columns, rows }: LengthMap): string {
  const counts = rows.flatMap(({ cells }) => cells.flatMap((cell) => cell?.seeds ?? []));
  const [least, most] = [Math.min(...counts), Math.max(0, ...counts)];
  const marks = markColumns(columns.filter(({ seconds }) => seconds !== null));
  return [
    `Worst of ${least < most ? `${least} to ` : ''}${formatCounted(most, 'run')}.`,
    ...(marks.includes('*') ? ['*Your length.'] : []),
    ...(marks.includes('†') ? ['†With at most 1 message/s per publisher.'] : []),
  ].join(' ');
}
