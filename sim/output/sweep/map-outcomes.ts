/** What the cells of a map show, in a word for tables and charts, and in a phrase for sentences. */
import type { LengthMap, LengthRow, LengthColumn } from '../../analysis/result/length-map.ts';
import type { AnyScorecard } from '../../analysis/result/measured-run.ts';
import { type ProblemKind, sortByProblem } from '../../analysis/result/problem-order.ts';
import { formatLength, formatLengths, describeFaultLengths } from '../scorecard/scorecard-words.ts';
import { list, formatCounted, formatNumber } from '../../text/phrases.ts';
import { compareSeverity } from '../../analysis/scorecard/run-order.ts';
import { weighStake } from '../../analysis/sweep/measures.ts';
import { nameOneFault } from '../words/fault-nouns.ts';

interface OutcomeEntry {
  /** The kind of problem whose place it takes in the one order. */
  readonly ranksAs: ProblemKind | null;
  readonly word: string;
  readonly meaning: string;
  /** What follows a number of such messages, if that is not `meaning`. */
  readonly counted?: string;
  /** Follows "A partition of 60 s can". */
  readonly effect: string;
  /** Returns the number of such messages, or whether the outcome applies if it counts none. */
  readonly read: (run: AnyScorecard) => number | boolean;
}

/** A cell has the worst that applies. */
export const MAP_OUTCOMES = {
  lost: {
    ranksAs: 'lost',
    word: 'lost',
    meaning: 'messages lost',
    counted: 'lost',
    effect: 'lose messages',
    read: ({ lost, atStake = 0 }) => lost >= atStake && lost,
  },
  at_stake: {
    ranksAs: 'lost',
    word: 'risk',
    meaning: 'lost if the other side of a split-brain wins',
    effect: 'lose messages',
    read: ({ atStake = 0 }) => atStake,
  },
  dropped: {
    ranksAs: 'dropped',
    word: 'drop',
    meaning: 'messages dropped',
    counted: 'dropped',
    effect: 'get messages dropped',
    read: ({ dropped }) => dropped,
  },
  partitioned: {
    ranksAs: 'partitioned',
    word: 'split',
    meaning: 'stays partitioned',
    effect: 'leave the cluster partitioned',
    read: ({ ends }) => ends.includes('partitioned'),
  },
  down: {
    ranksAs: 'queue_down',
    word: 'down',
    meaning: 'a node or queue stays down',
    effect: 'leave a node or queue down',
    read: ({ ends }) => ends.length > 0 && ends[0] !== 'partitioned',
  },
  stuck: {
    ranksAs: 'stuck',
    word: 'stuck',
    meaning: 'messages stuck',
    counted: 'stuck',
    effect: 'leave messages stuck',
    read: ({ stuck }) => stuck,
  },
  stalled: {
    ranksAs: 'not_recovered',
    word: 'stall',
    meaning: 'clients do not recover',
    effect: 'stall clients for good',
    read: (run) => run.not_recovered > 0 || run.outage.end === 'never',
  },
  unconfirmed: {
    ranksAs: 'unconfirmed',
    word: 'unconfirmed',
    meaning: 'messages unconfirmed',
    counted: 'unconfirmed',
    effect: 'leave messages unconfirmed',
    read: ({ unconfirmed }) => unconfirmed,
  },
  unknown: {
    ranksAs: 'unconfirmed',
    word: '?',
    meaning: 'a run did not finish',
    effect: 'have an unknown outcome',
    read: ({ isIncomplete }) => isIncomplete,
  },
  parked: {
    ranksAs: 'parked',
    word: 'parked',
    meaning: 'messages parked',
    counted: 'parked',
    effect: 'park messages',
    read: ({ parked }) => parked,
  },
  clean: {
    ranksAs: null,
    word: '·',
    meaning: 'nothing lost or stuck',
    effect: 'pass without damage',
    read: () => true,
  },
} as const satisfies Record<string, OutcomeEntry>;

export type MapOutcome = keyof typeof MAP_OUTCOMES;

const outcomes = sortByProblem(
  Object.keys(MAP_OUTCOMES) as MapOutcome[],
  (each) => MAP_OUTCOMES[each].ranksAs,
);

type ScoredCell = { readonly scorecard: AnyScorecard } | null;

/** 0 for the worst. Messages at stake weigh as lost. */
export function rankMapOutcome(outcome: MapOutcome): number {
  return outcomes.indexOf(outcome === 'at_stake' ? 'lost' : outcome);
}

/**
 * Returns a word such as `lost`, or a meaning such as `59 lost`. The word has no count, because a reader would mistake
 * it for that of the written run.
 */
export function formatMapCell(cell: ScoredCell, form: 'word' | 'meaning' = 'word'): string {
  const entry: OutcomeEntry = MAP_OUTCOMES[classifyMapCell(cell)];
  const count = form === 'meaning' && cell && entry.read(cell.scorecard);
  return typeof count === 'number' ? `${formatNumber(count)} ${entry.counted ?? entry.meaning}` : entry[form];
}

export function classifyMapCell(cell: ScoredCell): MapOutcome {
  return cell === null ? 'unknown' : outcomes.find((each) => MAP_OUTCOMES[each].read(cell.scorecard))!;
}

/** The outcomes that these rows show, the worst first. */
export function listMapOutcomes(rows: readonly LengthRow[]): readonly MapOutcome[] {
  const shown = new Set(rows.flatMap(({ cells }) => cells.map(classifyMapCell)));
  return outcomes.filter((each) => shown.has(each));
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

export function isCleanRow(row: LengthRow): boolean {
  return listMapOutcomes([row])[0] === 'clean';
}

export function dependsOnLength({ rows }: LengthMap): boolean {
  return rows.some((row) => listMapOutcomes([row]).length > 1);
}

/** The part of a map that the recommendation follows from. */
export function selectRanked({ fault, columns, rows }: LengthMap): LengthMap {
  const isRanked = (_: unknown, nth: number): boolean => columns[nth]!.isRanked;
  return {
    fault,
    columns: columns.filter(isRanked),
    rows: rows.map((row) => ({ ...row, cells: row.cells.filter(isRanked) })),
  };
}

/** True if `row` has a worse outcome than any of `other`. */
export function isWorseRow(row: LengthRow, other: LengthRow): boolean {
  return rankMapOutcome(listMapOutcomes([row])[0]!) < rankMapOutcome(listMapOutcomes([other])[0]!);
}

/** The map as written, and then those of other placements. */
export function listPlacedMaps(map: LengthMap): readonly LengthMap[] {
  return [map, ...(map.placements ?? [])];
}

/** The first map in which a row has its worst outcome. */
export function findWorstMap(map: LengthMap, row: number): LengthMap {
  return listPlacedMaps(map).reduce((worst, each) =>
    isWorseRow(each.rows[row]!, worst.rows[row]!) ? each : worst,
  );
}

function formatWhere({ where }: LengthMap): string {
  return where === undefined ? '' : ` ${where}`;
}

/** The worst outcome that only one of the two rows shows, if that is `row`. */
export function findOwnOutcome(row: LengthRow, other: LengthRow): MapOutcome | null {
  const listWeighed = (each: LengthRow) =>
    listMapOutcomes([each]).map((outcome) => outcomes[rankMapOutcome(outcome)]);
  const [own, others] = [listWeighed(row), listWeighed(other)];
  const first = outcomes.find((each) => own.includes(each) !== others.includes(each)) ?? 'clean';
  return first !== 'clean' && own.includes(first) ? first : null;
}

/** The column of the row's worst cell; undefined if it has no run. */
export function findWorstColumn({ cells }: LengthRow): number | undefined {
  const rank = (nth: number): number => rankMapOutcome(classifyMapCell(cells[nth]!));
  return [...cells.keys()]
    .filter((nth) => cells[nth] !== null)
    .toSorted(
      (a, b) =>
        rank(a) - rank(b) ||
        compareSeverity(weighStake(cells[b]!.scorecard), weighStake(cells[a]!.scorecard)),
    )[0];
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

export function formatColumnHeading({ seconds, isWritten }: LengthColumn): string {
  return seconds === null ? 'as written' : formatLength(seconds) + (isWritten ? '*' : '');
}

/** `split: stays partitioned.` A word that says it all is left out, and so are those that `explained` has. */
export function formatMapLegend({ rows }: LengthMap, explained: readonly LengthRow[] = []): string {
  return listMapOutcomes(rows)
    .filter((each) => !listMapOutcomes(explained).includes(each))
    .map((each) => MAP_OUTCOMES[each])
    .filter(({ word, meaning }) => meaning !== `messages ${word}`)
    .map(({ word, meaning }) => `${word}${word.length > 1 ? ':' : ''} ${meaning}.`)
    .join(' ');
}

function describeTraffic({ columns, ratePerSecond: rate }: LengthMap): string {
  if (rate !== undefined) return `at ${formatCounted(rate, 'message')}/s per publisher`;
  return columns[0]!.hasLightTraffic ? 'at up to 1 message/s per publisher' : 'with your traffic';
}

export function describeMapMethod(map: LengthMap): string {
  const { columns } = map;
  const counts = columns.map(({ seeds }) => seeds);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  const seeds = (least < most ? `${least} to ` : '') + formatCounted(most, 'run');
  return [
    `Worst of ${seeds} ${describeTraffic(map)}.`,
    ...(columns.length > 1 && map.where === undefined ? ['*Your length.'] : []),
  ].join(' ');
}
