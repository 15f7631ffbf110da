/** Sums up the runs of one configuration as a row of a map, and as a contender for the recommendation. */
import type {
  LengthMap,
  LengthRow,
  LengthColumn,
  RunOfMap,
  SeededScorecard,
} from '../../analysis/result/length-map.ts';
import type { SweepCell, SweepReport, Exposure } from '../../analysis/sweep/sweep.ts';
import type { RankedRun } from '../../analysis/sweep/ranked-run.ts';
import { compareSeverity, seriousColumns } from '../../analysis/scorecard/run-order.ts';
import { listSeeds } from './other-seeds.ts';
import { describePreference } from './recommendation-words.ts';
import { EXPOSURES, weighStake } from '../../analysis/sweep/measures.ts';
import { computeStatistics } from '../../analysis/sweep/statistics.ts';
import { pickLongerOutage } from '../../analysis/result/key-metrics.ts';
import { mergeScorecards, hasProblem, type ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { hasWinner, isConclusive, toRankedCells } from '../../analysis/sweep/judge-choice.ts';

/** The seeds of one configuration with one length. */
export interface LengthSample {
  /** Without those that could not be made. */
  readonly runs: readonly RankedRun[];
  /** The number of seeds that were tried. */
  readonly seeds: number;
  readonly worst: RunOfMap | null;
}

interface ScoredSample extends Pick<LengthSample, 'seeds' | 'worst'> {
  readonly runs: readonly SeededScorecard[];
}

/** A sample is undefined if its cell was not run. */
export function buildMapRow(
  names: Pick<LengthRow, 'name' | 'label' | 'isFix'>,
  samples: readonly (ScoredSample | undefined)[],
): LengthRow {
  const cells = samples.map((sample) => {
    if (sample === undefined) return undefined;
    const { runs, seeds, worst } = sample;
    if (worst === null) return null;
    const merged = mergeScorecards(runs.map(({ scorecard }) => scorecard));
    const isIncomplete = merged.isIncomplete || runs.length < seeds;
    return {
      seeds,
      scorecard: { ...merged, isIncomplete },
      run: worst,
      runs: runs.map(({ seed, scorecard }) => ({ seed, scorecard })),
    };
  });
  // Endless waits are left out if other runs recover. They would hide what a tick time usually costs.
  const canRecover =
    samples.length > 1 &&
    samples.findLast(Boolean)?.runs.some(({ scorecard }) => scorecard.outage.end !== 'never');
  const outage = samples
    .flatMap((sample) => sample?.runs.map(({ scorecard }) => scorecard.outage) ?? [])
    .filter(({ end }) => end !== 'never' || !canRecover)
    .reduce(pickLongerOutage, { seconds: 0, end: 'recovered' });
  return { ...names, outage, cells };
}

/** As in every cell of a map, messages at stake weigh as lost. The drawn run has them, if it is not the worst. */
export function describeWrittenWorst(cell: SweepCell): RunOfMap | null {
  const { worstRun, worstCommand, worstAnswer, drawn, drawnCommand } = cell;
  if (worstRun === null) return null;
  if (
    drawn &&
    drawnCommand &&
    compareSeverity(weighStake(drawn.scorecard), weighStake(worstRun.scorecard)) > 0
  )
    return {
      seed: drawn.seed,
      scorecard: drawn.scorecard,
      set: [],
      command: drawnCommand,
      why: drawn.answer.why,
    };
  return { ...worstRun, set: [], command: worstCommand, why: worstAnswer?.why ?? '' };
}

/** A map with one column. */
export function mapWrittenRuns(cells: readonly SweepCell[]): LengthMap {
  const seeds = Math.max(...cells.map(({ runs }) => runs));
  const columns = [{ seconds: null, seeds, isWritten: true, isRanked: true, hasLightTraffic: false }];
  const rows = cells.map((cell) =>
    buildMapRow({ name: cell.name, label: cell.name, isFix: false }, [
      {
        seeds,
        runs: cell.scorecards.map((scorecard, nth) => ({ seed: listSeeds(cell)[nth], scorecard })),
        worst: describeWrittenWorst(cell),
      },
    ]),
  );
  return { fault: '', columns, rows };
}

/**
 * Sums up a configuration for ranking. Amounts come from the longest fault, which all configurations notice.
 * Other lengths only add the kinds of problems, since their amounts mostly reflect the length or luck.
 */
export function toMapContender(
  cell: SweepCell,
  columns: readonly LengthColumn[],
  samples: readonly LengthSample[],
): SweepCell {
  const ranked = samples.filter((_, nth) => columns[nth]!.isRanked);
  const all = ranked.flatMap(({ runs }) => runs);
  const longest = ranked.at(-1)!.runs;
  const shows = ({ scorecard }: RankedRun, column: ScorecardColumn): boolean =>
    hasProblem(weighStake(scorecard), column);
  const exposure = seriousColumns.map((column): Exposure => {
    if (!all.some((run) => shows(run, column))) return 'never';
    return longest.every((run) => shows(run, column)) ? 'always' : 'sometimes';
  });
  const exposedLengths = seriousColumns.map((column) =>
    columns.flatMap(({ seconds, isRanked }, nth) =>
      isRanked && samples[nth]!.runs.some((run) => shows(run, column)) ? (seconds ?? []) : [],
    ),
  );
  const planned = ranked.reduce((sum, { seeds }) => sum + seeds, 0);
  const refused = planned - all.filter(({ scorecard }) => !scorecard.isIncomplete).length;
  return { ...cell, ...computeStatistics(longest), exposure, exposedLengths, refused, defects: 0 };
}

/** One configuration in two placements: the amounts of the worse one, and each exposure that either has. */
export function pickWorstPlacement(a: SweepCell, b: SweepCell): SweepCell {
  const [ofA, ofB] = [a, b].map(
    ({ runs, scorecards }) => runs > 0 && mergeScorecards(scorecards.map(weighStake)),
  );
  const worse = ofB && (!ofA || compareSeverity(ofB, ofA) > 0) ? b : a;
  const exposure = a.exposure!.map((own, nth) =>
    EXPOSURES.findLast((each) => each === own || each === b.exposure![nth])!,
  );
  const exposedLengths = a.exposedLengths?.map((own, nth) => [
    ...new Set([...own, ...b.exposedLengths![nth]!]),
  ]);
  return { ...worse, exposure, exposedLengths, refused: a.refused + b.refused };
}

/** For each row of a map, the word before its name. */
export type RowMarks = readonly ('best' | 'prefer' | 'tied' | undefined)[];

/** True if the runs are too few for any choice, or do not show that their winner is better. */
export function isInconclusive(sweep: SweepReport): boolean {
  const {
    recommendations: [choice],
    answer,
    isOverruled,
    isWithheld,
  } = sweep;
  return (
    isWithheld === true ||
    (choice !== undefined && hasWinner(choice) && answer.do_this === null && !isOverruled)
  );
}

/** A draw has no best row, but may have one to prefer. Several cases have the winners that their table ticks. */
export function markRows(sweep: SweepReport): RowMarks {
  const { recommendations, cells, isOverruled } = sweep;
  if (recommendations.length > 1 && !sweep.isWithheld) {
    const winners = recommendations
      .filter((choice) => isConclusive(choice, toRankedCells(sweep)))
      .flatMap(({ cell, equals }) => [cell, ...equals]);
    return cells.map((_, nth) => (winners.includes(nth) ? 'best' : undefined));
  }
  if (isInconclusive(sweep)) return cells.map(() => undefined);
  return cells.map((_, nth) => {
    const choice = recommendations.find(({ cell, equals }) => cell === nth || equals.includes(nth));
    if (choice === undefined || isOverruled || choice.evaders.length > 0) return undefined;
    const { cell, equals, losers } = choice;
    if (losers.length > 0) return cell === nth ? 'best' : undefined;
    if (
      describePreference(
        cells[cell]!,
        equals.map((other) => cells[other]!),
      ) === ''
    )
      return 'tied';
    return cell === nth ? 'prefer' : undefined;
  });
}
