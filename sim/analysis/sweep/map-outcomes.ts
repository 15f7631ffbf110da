/** What each cell of a map shows, such as a loss or a lasting partition, and how rows compare by that. */
import type { LengthCell, LengthColumn, LengthMap, LengthRow } from '../result/length-map.ts';
import type { AnyScorecard } from '../result/measured-run.ts';
import { type ProblemKind, sortByProblem } from '../result/problem-order.ts';
import { compareSeverity } from '../scorecard/run-order.ts';
import { weighStake } from './measures.ts';

interface OutcomeRule {
  /** The kind of problem whose place it takes in the one order. */
  readonly ranksAs: ProblemKind | null;
  readonly read: (run: AnyScorecard) => number | boolean;
}

/** A cell has the worst that applies. */
const OUTCOME_RULES = {
  lost: { ranksAs: 'lost', read: ({ lost, atStake = 0 }) => lost >= atStake && lost },
  at_stake: { ranksAs: 'lost', read: ({ atStake = 0 }) => atStake },
  dropped: { ranksAs: 'dropped', read: ({ dropped }) => dropped },
  partitioned: { ranksAs: 'partitioned', read: ({ ends }) => ends.includes('partitioned') },
  down: { ranksAs: 'queue_down', read: ({ ends }) => ends.length > 0 && ends[0] !== 'partitioned' },
  stuck: { ranksAs: 'stuck', read: ({ stuck }) => stuck },
  stalled: { ranksAs: 'not_recovered', read: (run) => run.not_recovered > 0 || run.outage.end === 'never' },
  unconfirmed: { ranksAs: 'unconfirmed', read: ({ unconfirmed }) => unconfirmed },
  unknown: { ranksAs: 'unconfirmed', read: ({ isIncomplete }) => isIncomplete },
  parked: { ranksAs: 'parked', read: ({ parked }) => parked },
  clean: { ranksAs: null, read: () => true },
  not_run: { ranksAs: null, read: () => false },
} as const satisfies Record<string, OutcomeRule>;

export type MapOutcome = keyof typeof OUTCOME_RULES;

const outcomes = sortByProblem(
  Object.keys(OUTCOME_RULES) as MapOutcome[],
  (each) => OUTCOME_RULES[each].ranksAs,
);

export type ScoredCell = { readonly scorecard: AnyScorecard } | null | undefined;

/** 0 for the worst. Messages at stake weigh as lost. */
export function rankMapOutcome(outcome: MapOutcome): number {
  return outcomes.indexOf(outcome === 'at_stake' ? 'lost' : outcome);
}

export function classifyMapCell(cell: ScoredCell): MapOutcome {
  if (cell === undefined) return 'not_run';
  return cell === null ? 'unknown' : outcomes.find((each) => OUTCOME_RULES[each].read(cell.scorecard))!;
}

/** The outcomes of the cells that were run, the worst first. */
export function listMapOutcomes(rows: readonly LengthRow[]): readonly MapOutcome[] {
  return listShownOutcomes(rows).filter((each) => each !== 'not_run');
}

/** Also has `not_run`, for a legend. */
export function listShownOutcomes(rows: readonly LengthRow[]): readonly MapOutcome[] {
  const shown = new Set(rows.flatMap(({ cells }) => cells.map(classifyMapCell)));
  return outcomes.filter((each) => shown.has(each));
}

/** True if the cells that were run are clean. Of a dropped row, this says nothing about the other lengths. */
export function isCleanRow(row: LengthRow): boolean {
  return listMapOutcomes([row])[0] === 'clean';
}

/** True if the configuration was spared some runs, because it could no longer win. */
export function isDroppedRow({ cells }: LengthRow): boolean {
  return cells.includes(undefined);
}

/** True if some configuration was beaten in another placement, so that each ranks by its worst one. */
export function ranksByPlacement({ placements = [] }: LengthMap): boolean {
  return placements.some(({ changesChoice }) => changesChoice);
}

/** The column whose amounts rank. */
export function findLongestColumn({ columns }: LengthMap): LengthColumn {
  return columns.findLast(({ isRanked }) => isRanked)!;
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
  const rank = (each: LengthRow): number => rankMapOutcome(listMapOutcomes([each])[0] ?? 'not_run');
  return rank(row) < rank(other);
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
  const rank = (nth: number): number => rankMapOutcome(classifyMapCell(cells[nth]));
  return [...cells.keys()]
    .filter((nth) => cells[nth])
    .toSorted(
      (a, b) =>
        rank(a) - rank(b) ||
        compareSeverity(weighStake(cells[b]!.scorecard), weighStake(cells[a]!.scorecard)),
    )[0];
}

/** Returns the number of such messages, or whether the outcome applies if it counts none. */
export function readMapOutcome(outcome: MapOutcome, scorecard: AnyScorecard): number | boolean {
  return OUTCOME_RULES[outcome].read(scorecard);
}

/**
 * The figures that a page prints on a cell: those of the run that it opens. If another seed has a worse kind of outcome
 * or did not finish, they are the worst of all seeds, so that the map never hides that.
 */
export function selectShownFigures(cell: LengthCell | null | undefined): ScoredCell {
  if (!cell) return cell;
  const [ofRun, ofAll] = [cell.run, cell].map((each) => rankMapOutcome(classifyMapCell(each)));
  return ofRun === ofAll ? cell.run : cell;
}
