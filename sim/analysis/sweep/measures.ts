/** Compares configurations by their scorecards, and detects a lead that is only apparent. */
import { SHORT_TICK } from '../../catalog/rules/liabilities.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { compareRanges, getTimingNoise, NO_NOISE } from '../result/compare-sizes.ts';
import { LONG_DELAY_US } from '../result/ordering.ts';
import { countEvaded } from '../result/work-done.ts';
import { compareScorecards } from '../scorecard/compare-scorecards.ts';
import { readMeasure } from '../scorecard/claims.ts';
import { findDecisiveColumn, seriousColumns } from '../scorecard/run-order.ts';
import {
  type Scorecard,
  type AnyScorecard,
  type ScorecardColumn,
  hasProblem,
  mergeScorecards,
} from '../scorecard/scorecard.ts';
import type { RankedRun } from './ranked-run.ts';
import { listOwnLiabilities } from './risk-order.ts';
import { computeStatistics } from './statistics.ts';
import type { RunStatistics, SweepCell, SweepOutcome, Exposure } from './sweep.ts';

/** A configuration of a matrix, or one side of `compare`. */
export type Contender = RunStatistics &
  Pick<SweepCell, 'name' | 'liabilities' | 'fault' | 'ticktimeOffsetUs' | 'exposure' | 'exposedLengths'> & {
    /** Words that qualify "nothing lost", such as `as written`, if another length of the fault may lose messages. */
    readonly scope?: string;
  };

export function toContender(run: RankedRun, name = ''): Contender {
  return { ...computeStatistics([run]), name, liabilities: [] };
}

/** The number of runs with this outcome. */
export function countRunsWith({ outcomes }: RunStatistics, wanted: SweepOutcome): number {
  return outcomes.find(({ outcome }) => outcome === wanted)?.runs ?? 0;
}

/** The number of runs without a complete result: they broke, could not start, or reached a limit. */
export function countUnfinishedRuns(cell: SweepCell): number {
  return cell.defects + cell.refused + countRunsWith(cell, 'unknown');
}

export function averageRuns({ scorecards }: Contender, read: (run: Scorecard) => number): number {
  return scorecards.reduce((sum, run) => sum + read(run), 0) / scorecards.length;
}

/** True if the saved time justifies a worse column or a liability. It never justifies a short tick time. */
function isWorthIt(savedSeconds: number, own: Contender, rival: Contender, hasPrice: boolean): boolean {
  const accepted = listOwnLiabilities(own, [rival]);
  if (accepted.some(({ name }) => name === SHORT_TICK)) return false;
  return (!hasPrice && accepted.length === 0) || savedSeconds * 1_000_000 >= LONG_DELAY_US;
}

/** True if the shorter outage of `own` counts. It does not if more of its waits were cut short. */
function countsOutage(own: Contender, rival: Contender, hasPrice: boolean): boolean {
  if (rival.outage.end === 'never') return true;
  const measureLead = (read: (run: Scorecard) => number): number =>
    averageRuns(rival, read) - averageRuns(own, read);
  if (measureLead(({ outage }) => Number(outage.end === 'cut_short')) < 0) return false;
  const saved = Math.max(
    measureLead(({ outage }) => outage.seconds),
    rival.outage.seconds - own.outage.seconds,
  );
  return isWorthIt(saved, own, rival, hasPrice);
}

export const EXPOSURES: readonly Exposure[] = ['never', 'sometimes', 'always'];

/** True if `own` has clearly less of a problem in every run. A short tick time gets no credit for that. */
function hasClearlyLess(column: ScorecardColumn, own: Contender, rival: Contender): boolean {
  const [ours, theirs] = [own.scorecards.map(weighStake), rival.scorecards.map(weighStake)];
  const measure = (runs: readonly Scorecard[]) => runs.map((run) => readMeasure(run, column));
  return (
    compareTicks(own, rival) !== 'lower' &&
    Math.max(...measure(ours)) < Math.min(...measure(theirs)) &&
    compareScorecards(theirs, ours).better.includes(column)
  );
}

/** On a map, the worst problem to which the two are not equally exposed. Null if the size of a worse one decides. */
export function findExposureGap(one: Contender, other: Contender) {
  const { exposure: own, exposedLengths: ownLengths } = one;
  const { exposure: rival, exposedLengths: rivalLengths } = other;
  if (own === undefined || rival === undefined) return null;
  const nth = own.findIndex((each, at) => each !== rival[at]);
  if (nth === -1) return null;
  const shared = seriousColumns.filter((_, at) => at < nth && own[at] === 'always');
  if (shared.some((column) => hasClearlyLess(column, one, other) || hasClearlyLess(column, other, one)))
    return null;
  const [ours, theirs] = [ownLengths?.[nth] ?? [], rivalLengths?.[nth] ?? []];
  // One that has the problem at all lengths of its rival, and at more, has only been spared by some seeds.
  const isWider =
    theirs.length > 0 && ours.length > theirs.length && theirs.every((each) => ours.includes(each));
  return {
    column: seriousColumns[nth]!,
    isBetter: EXPOSURES.indexOf(own[nth]!) < EXPOSURES.indexOf(rival[nth]!),
    isRace: isWider || ![own[nth], rival[nth]].includes('always'),
  };
}

/** True if the fault as written ended before the cluster reacted to it. */
export function missesDetection({ fault, isUndisturbed = false }: Contender): boolean {
  return fault?.needsDetection === true && isUndisturbed;
}

/** Which side of a split-brain is kept can hang on a node's name, so the costlier choice counts. */
export function weighStake<Figures extends AnyScorecard>(run: Figures): Figures {
  return { ...run, lost: Math.max(run.lost, run.atStake ?? 0) };
}

/** The worst column in which the two differ, if `own` is better there. Latency decides between equal scorecards. */
export function findLead(own: Contender, rival: Contender): ScorecardColumn | 'latency' | null {
  if (own.runs === 0 || rival.runs === 0) return null;
  if (own.exposure === undefined) return findLeadInAmounts(own, rival);
  const gap = findExposureGap(own, rival);
  if (gap !== null) return gap.isBetter && findMovedRace(own, rival) === null ? gap.column : null;
  return compareTicks(own, rival) === 'lower'
    ? null
    : findLeadInAmounts(omitLostRaces(own), omitLostRaces(rival));
}

/** Says whether the tick time of `own` is lower or higher than both the default and the rival's. Null if neither. */
export function compareTicks(
  { ticktimeOffsetUs: own = 0 }: Contender,
  { ticktimeOffsetUs: rival = 0 }: Contender,
) {
  if (own < Math.min(0, rival)) return 'lower';
  return own > Math.max(0, rival) ? 'higher' : null;
}

/**
 * How the tick time of `own` differs from the rival's, if `own` only leads by losing no race; else null. Such
 * a lead is luck, because another tick time has the same races at other lengths of the fault.
 */
export function findMovedRace(own: Contender, rival: Contender): 'lower' | 'higher' | null {
  const gap = findExposureGap(own, rival);
  return gap?.isBetter === true && gap.isRace ? compareTicks(own, rival) : null;
}

/** A few seeds cannot tell which of two configurations loses a race more often, so their other runs are compared. */
function omitLostRaces(side: Contender): Contender {
  const races = seriousColumns.filter((_, nth) => side.exposure![nth] === 'sometimes');
  const scorecards = side.scorecards.filter(
    (run) => !races.some((column) => hasProblem(weighStake(run), column)),
  );
  return scorecards.length === 0 ? side : { ...side, scorecards, outage: mergeScorecards(scorecards).outage };
}

/** On a map, which has few seeds, a lead in a lesser column needs every run to beat every rival run. */
function isBeyondChance(column: ScorecardColumn, own: Contender, rival: Contender): boolean {
  if (own.exposure === undefined || seriousColumns.includes(column)) return true;
  const measure = ({ scorecards }: Contender) => scorecards.map((run) => readMeasure(run, column));
  return Math.max(...measure(own)) < Math.min(...measure(rival));
}

function findLeadInAmounts(own: Contender, rival: Contender): ScorecardColumn | 'latency' | null {
  const { verdict, better, worse } = compareScorecards(
    rival.scorecards.map(weighStake),
    own.scorecards.map(weighStake),
  );
  if (verdict === 'same') {
    const isExact = [...own.scorecards, ...rival.scorecards].every(({ isIncomplete }) => !isIncomplete);
    const isQuicker = isExact && compareRanges(rival.latency, own.latency, getTimingNoise('late')) < 0;
    return isQuicker && isWorthIt(rival.latency.mean - own.latency.mean, own, rival, false)
      ? 'latency'
      : null;
  }
  const decisive = findDecisiveColumn({
    better: better
      .filter((column) => isBeyondChance(column, own, rival))
      .filter((column) => column !== 'outage' || countsOutage(own, rival, worse.length > 0)),
    worse: worse
      .filter((column) => isBeyondChance(column, rival, own))
      .filter((column) => column !== 'outage' || countsOutage(rival, own, better.length > 0)),
  });
  return decisive?.isBetter === true ? decisive.column : null;
}

/** True if `own` owes its lead to doing less work, acknowledging earlier or discarding more. */
export function isEvading(own: Contender, rival: Contender): boolean {
  const lead = findLead(own, rival);
  if (lead === null) return false;
  const toWork = ({ work }: Contender, other: Contender) => {
    // Means that differ only by the noise of the seeds are treated as equal.
    const settle = (key: 'jobs' | 'acknowledgedEarly' | 'discarded'): number =>
      compareRanges(work[key], other.work[key], NO_NOISE) === 0
        ? Math.max(work[key].mean, other.work[key].mean)
        : work[key].mean;
    const [jobs, acknowledgedEarly] = [settle('jobs'), settle('acknowledgedEarly')];
    const { gone, unfinished } = work;
    return {
      jobs,
      gone: gone.mean,
      unfinished: unfinished.mean,
      acknowledgedEarly,
      discarded: settle('discarded'),
    };
  };
  const evaded = countEvaded(toWork(own, rival), toWork(rival, own));
  if (evaded === 0 || lead === 'ends' || lead === 'outage' || lead === 'latency') return evaded > 0;
  return (
    averageRuns(own, (run) => weighStake(run)[lead]) + evaded >=
    averageRuns(rival, (run) => weighStake(run)[lead])
  );
}

/** A map ranks its configurations again after each column, when most of them have not changed. */
const knownWins = new WeakMap<Contender, WeakMap<Contender, boolean>>();

function beats(own: Contender, rival: Contender): boolean {
  const wins = getOrInsert(knownWins, own, () => new WeakMap<Contender, boolean>());
  return getOrInsert(wins, rival, () => findLead(own, rival) !== null && !isEvading(own, rival));
}

/** Negative if `a` is better, positive if `b` is, and 0 if neither is. */
export function compareCells(a: Contender, b: Contender): number {
  return Number(beats(b, a)) - Number(beats(a, b));
}

/**
 * The cells whose numbers can be trusted, or all of them if none can. Unfinished runs may have been the bad ones, and a
 * cluster that is still partitioned has its loss ahead of it. It stays in if all others lose more than it can.
 */
export function selectEligible(cells: readonly SweepCell[]): readonly SweepCell[] {
  const unless = (some: readonly SweepCell[], isOut: (cell: SweepCell) => boolean): readonly SweepCell[] =>
    some.every(isOut) ? some : some.filter((cell) => !isOut(cell));
  const finished = unless(cells, (cell) => countUnfinishedRuns(cell) > 0);
  const measurePartitioned = (cell: SweepCell): number => {
    const share = countRunsWith(cell, 'partitioned') / cell.runs;
    // On a map, nearly every configuration loses some race, and its exposure accounts for that.
    return cell.exposure !== undefined && share < 1 ? 0 : share;
  };
  const whole = finished.filter((cell) => !(measurePartitioned(cell) > 0));
  return unless(finished, (cell) => {
    const share = measurePartitioned(cell);
    // All jobs of a run that ends partitioned are at risk, because healing may discard them.
    const atRisk = cell.work.gone.mean + share * cell.work.jobs.mean;
    return (
      share > 0 &&
      whole.some(
        (rival) =>
          Math.max(
            rival.work.gone.mean,
            averageRuns(rival, ({ atStake = 0 }) => atStake),
          ) <= atRisk,
      )
    );
  });
}
