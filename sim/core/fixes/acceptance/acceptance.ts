/** Whether a change is advised. Points only propose: a change has to win on the figures that its answer prints. */
import type { ClaimedMeasure, BeforeAndAfter } from '../../analysis/result/claim.ts';
import {
  badEndings,
  compareRunsByImpact,
  compareScorecards,
  contrastScorecards,
  findTier,
  impactOrder,
  mergeScorecards,
  readMeasure,
  type Scorecard,
  type ScorecardColumn,
} from '../../analysis/verdict/index.ts';
import { formatCounted } from '../../analysis/words/phrases.ts';
import { LONG_DELAY_US } from '../../analysis/result/ordering.ts';
import { SECOND_US } from '../../../model/time.ts';
import { isNoticeable } from '../../analysis/words/key-metrics.ts';
import { LONG_OUTAGE_S, isSeriousMeasure } from '../measures/run-metrics.ts';

type ScorecardPair = BeforeAndAfter<Scorecard>;

export interface FixAcceptance {
  /** Why the change is refused, as a predicate; null if it is accepted. */
  readonly objection: string | null;
  /** The most serious measure that differs over all runs; null if none does. */
  readonly decisive: ClaimedMeasure | null;
  /** The most serious measure that improves in the run of the table; null if none does. */
  readonly gain: ClaimedMeasure | null;
  /** The variation that is the reason for the change, and what it gains. Null if that is the user's own run. */
  readonly reason: { readonly index: number; readonly measure: ClaimedMeasure } | null;
  readonly helpsOwnRun: boolean;
  /** What gets worse in the user's own run. */
  readonly tradeOffs: readonly ScorecardColumn[];
}

/** Messages that only luck has saved come right after those that are gone. */
export const MEASURES = impactOrder.flatMap((column): readonly ClaimedMeasure[] =>
  column === 'dropped' ? [column, 'at_stake'] : [column],
);

/**
 * The most serious measure that differs has to improve. `measured` begins with the user's own run. `breaksTie` is true
 * if that run gains in a printed figure outside the scorecard, such as its latency. The run that the answer shows has
 * to gain in `impact`, or in something as serious.
 */
export function acceptFix(
  measured: readonly ScorecardPair[],
  breaksTie: boolean,
  impact?: ScorecardColumn,
): FixAcceptance {
  const pairs = breaksTie ? measured.map(overlookShortOutage) : measured;
  const own = pairs[0]!;
  const decisive = MEASURES.find((measure) => compareSets(pairs, measure) !== 0) ?? null;
  const ownGain = findGain(own);
  const helpsOwnRun = ownGain !== undefined || (breaksTie && own.after.outage.end !== 'never');
  const varied = findReason(pairs);
  // Shortening a quick failover is not why a change that saves messages is advised.
  const isOutweighed =
    ownGain === 'outage' &&
    readMeasure(own.before, ownGain) < LONG_OUTAGE_S &&
    varied !== null &&
    isSeriousMeasure(varied.measure);
  const reason = helpsOwnRun && !isOutweighed ? null : varied;
  const gain = reason?.measure ?? ownGain ?? null;
  const misses = missesImpact(own.after, gain, breaksTie && helpsOwnRun, impact);
  return {
    objection:
      findObjection(pairs, decisive, breaksTie) ??
      (costsMore(own, decisive) ? 'does worse in this run' : null) ??
      (!helpsOwnRun && isBesideThePoint(own.before, decisive) ? 'does not help in this run' : null) ??
      (misses ? 'leaves the main impact as it is' : null),
    decisive,
    gain,
    reason,
    helpsOwnRun,
    tradeOffs: impactOrder.filter((column) =>
      column === 'outage' || column === 'ends'
        ? compareSets([measured[0]!], column) > 0
        : own.after[column] > own.before[column],
    ),
  };
}

/**
 * For setups that both have the best partition handling, whose races any change reshuffles. A count of n lost races
 * varies by about √n, so only a larger increase speaks against the change. `Remains` still states the race.
 */
export function overlookRaceNoise(pairs: readonly ScorecardPair[]): readonly ScorecardPair[] {
  const isSplit = ({ ends }: Scorecard): boolean => ends.includes('partitioned');
  const count = (side: keyof ScorecardPair): number => pairs.filter((pair) => isSplit(pair[side])).length;
  const increase = count('after') - count('before');
  const { before, after } = pairs[0]!;
  if (increase <= 0 || increase * increase > count('before') || isSplit(before) || isSplit(after))
    return pairs;
  const heal = (run: Scorecard): Scorecard => ({
    ...run,
    ends: run.ends.filter((end) => end !== 'partitioned'),
  });
  return pairs.map((pair) => ({ before: heal(pair.before), after: heal(pair.after) }));
}

function missesImpact(
  after: Scorecard,
  gain: ClaimedMeasure | null,
  gainsOtherwise: boolean,
  impact: ScorecardColumn | undefined,
): boolean {
  if (impact === undefined || (gainsOtherwise && !isSeriousMeasure(impact))) return false;
  // Messages that fail in another column are no gain for clients that still wait for ever.
  if (after.outage.end === 'never' && gain === 'unconfirmed' && impact !== gain) return true;
  return gain === null || findTier(gain === 'at_stake' ? 'lost' : gain) > findTier(impact);
}

/** A consumer that keeps up notices a short interruption, which its backlog used to hide. */
function overlookShortOutage({ before, after }: ScorecardPair): ScorecardPair {
  const afterS = readMeasure(after, 'outage');
  const isNewAndShort = !isNoticeable(before.outage) && afterS * SECOND_US < LONG_DELAY_US;
  return { before, after: isNewAndShort ? { ...after, outage: before.outage } : after };
}

function findObjection(
  pairs: readonly ScorecardPair[],
  decisive: ClaimedMeasure | null,
  breaksTie: boolean,
): string | null {
  if (decisive === null) return breaksTie ? null : 'leaves the worst figures as they are';
  if (compareSets(pairs, decisive) < 0) return null;
  if (decisive === 'at_stake') return 'puts more messages at stake in a split-brain';
  const [before, after] = [pairs.map((pair) => pair.before), pairs.map((pair) => pair.after)];
  const metrics = contrastScorecards(before, after, [decisive]);
  return `does worse over ${formatCounted(pairs.length, 'run')}${metrics && ` (${metrics})`}`;
}

/** True if the user's run pays in a more serious measure than any run gains in. A worse variation can hide that. */
function costsMore(own: ScorecardPair, decisive: ClaimedMeasure | null): boolean {
  const graver = decisive === null ? MEASURES : MEASURES.slice(0, MEASURES.indexOf(decisive));
  const measure = graver.find((each) => compareBeyondNoise(own, each) !== 0);
  return measure !== undefined && compareBeyondNoise(own, measure) > 0;
}

/** True if the user's run has something as serious as what other runs gain. How a single run ends is a race. */
function isBesideThePoint(own: Scorecard, decisive: ClaimedMeasure | null): boolean {
  const asSerious = decisive === null ? MEASURES : MEASURES.slice(0, MEASURES.indexOf(decisive) + 1);
  return (
    decisive !== 'ends' && asSerious.some((each) => isSeriousMeasure(each) && readMeasure(own, each) > 0)
  );
}

/** The worst variation that gains in a measure in which it is worse than the user's run. */
function findReason(pairs: readonly ScorecardPair[]): FixAcceptance['reason'] {
  for (const pair of pairs.slice(1).toSorted((a, b) => compareRunsByImpact(b.before, a.before))) {
    const measure = findGain(pair);
    if (measure !== undefined && readMeasure(pair.before, measure) > readMeasure(pairs[0]!.before, measure))
      return { index: pairs.indexOf(pair), measure };
  }
  return null;
}

/** The most serious measure that differs beyond noise, if it improves. A lesser gain is none in an endless outage. */
function findGain(pair: ScorecardPair): ClaimedMeasure | undefined {
  const measure = MEASURES.find((each) => compareBeyondNoise(pair, each) !== 0);
  if (measure === undefined || compareBeyondNoise(pair, measure) > 0) return undefined;
  return isSeriousMeasure(measure) || pair.after.outage.end !== 'never' ? measure : undefined;
}

/** Negative if the worst figure improves. Only measures below the serious ones are allowed any noise. */
function compareSets(pairs: readonly ScorecardPair[], measure: ClaimedMeasure): number {
  if (measure === 'ends') return compareEndings(pairs);
  const before = mergeScorecards(pairs.map((pair) => pair.before));
  const after = mergeScorecards(pairs.map((pair) => pair.after));
  return isSeriousMeasure(measure)
    ? readMeasure(after, measure) - readMeasure(before, measure)
    : compareBeyondNoise({ before, after }, measure);
}

/** By the number of runs that end badly, and then by how badly. */
function compareEndings(pairs: readonly ScorecardPair[]): number {
  const changes = badEndings.map((ending) =>
    pairs.reduce(
      (sum, { before, after }) => sum + Number(after.ends[0] === ending) - Number(before.ends[0] === ending),
      0,
    ),
  );
  return [changes.reduce((sum, change) => sum + change), ...changes].find((change) => change !== 0) ?? 0;
}

/** Negative if the measure improves. */
export function compareBeyondNoise(pair: ScorecardPair, measure: ClaimedMeasure): number {
  if (measure === 'ends') return compareEndings([pair]);
  const [from, to] = [readMeasure(pair.before, measure), readMeasure(pair.after, measure)];
  if (from === to) return 0;
  // A count that falls to zero is cured, however small it was.
  if (measure === 'at_stake' || (to === 0 && measure !== 'outage')) return to - from;
  const { better, worse } = compareScorecards([pair.before], [pair.after]);
  return Number(worse.includes(measure)) - Number(better.includes(measure));
}
