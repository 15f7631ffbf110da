/** Compares two runs problem by problem, so that one service's figure never hides another's. */
import { compareSizes, getTimingNoise, NO_NOISE } from '../result/compare-sizes.ts';
import { findSummedKind } from '../result/problem-order.ts';
import {
  doesDamage,
  measureProblem,
  type ProblemChange,
  type ProblemComparison,
  type ProblemMetrics,
  type ProblemSize,
  rankProblem,
  isDuration,
} from '../result/problems.ts';

interface ProblemPair {
  readonly change: ProblemChange;
  /** The problem in the run where it is larger. */
  readonly larger: ProblemMetrics;
  /** Negative for a gain, positive for a cost, and 0 for noise. */
  readonly sign: number;
}

/**
 * Lists the changes of problems that are substantial in either run. Problems that do no damage by themselves are left
 * out. So are lateness that a wait accounts for, and a wait that only changes with its origin.
 */
export function compareProblems(
  before: readonly ProblemMetrics[],
  after: readonly ProblemMetrics[],
): ProblemComparison {
  const pairs = pairProblems(before, after);
  const signs = new Map(pairs.map(({ change, sign, larger }) => [change.key, larger.substantial ? sign : 0]));
  const telling = pairs.filter(
    ({ larger: { substantial, kind, follows }, sign }) =>
      substantial &&
      doesDamage(kind) &&
      (follows === undefined || (kind !== 'late' && signs.get(follows) !== sign)),
  );
  const select = (wanted: number): readonly ProblemChange[] =>
    telling.flatMap(({ change, sign }) => (sign === wanted ? change : []));
  return { gains: select(-1), costs: select(1) };
}

/**
 * Lists the damage in `after` that follows from no other problem, beside its size in `before`. Only lateness has to be
 * substantial.
 */
export function listRemainingProblems(
  before: readonly ProblemMetrics[],
  after: readonly ProblemMetrics[],
): readonly ProblemChange[] {
  const left = new Set(after.flatMap(({ key, kind, follows }) => (follows || !doesDamage(kind) ? [] : key)));
  return pairProblems(before, after)
    .filter(({ change, larger }) => left.has(change.key) && (larger.substantial || change.kind !== 'late'))
    .toSorted((a, b) => Number(b.sign > 0) - Number(a.sign > 0))
    .map(({ change }) => change);
}

/** Lists the costs from `before` to `after`, and the smaller damage that grows beyond noise. */
export function listGrownProblems(
  before: readonly ProblemMetrics[],
  after: readonly ProblemMetrics[],
): readonly ProblemChange[] {
  const costs = new Set(compareProblems(before, after).costs.map(({ key }) => key));
  const isMinorCost = ({ larger: { kind, follows, substantial }, sign }: ProblemPair): boolean =>
    sign > 0 && doesDamage(kind) && follows === undefined && (substantial || !isDuration(kind));
  return pairProblems(before, after).flatMap((pair) =>
    costs.has(pair.change.key) || isMinorCost(pair) ? pair.change : [],
  );
}

/**
 * Pairs the problems of two runs, worst first. Only the longest wait of each service is paired, because another one
 * takes its place once it is fixed.
 */
function pairProblems(
  before: readonly ProblemMetrics[],
  after: readonly ProblemMetrics[],
): readonly ProblemPair[] {
  const omitFurther = (problems: readonly ProblemMetrics[]) => problems.filter((each) => !each.is_further);
  return matchProblems(omitFurther(before), omitFurther(after))
    .map(([from, to]): ProblemPair => {
      const { key } = to ?? from!;
      const sizes = { before: toSize(from), after: toSize(to) };
      const larger = to && measureProblem(sizes.after) >= measureProblem(sizes.before) ? to : from!;
      const { kind, service, queue, is_output: isOutput, planned } = larger;
      const change = {
        key,
        kind,
        service,
        ...(queue !== undefined && { queue }),
        ...(isOutput && { is_output: isOutput }),
        ...(planned && { planned }),
        ...sizes,
      };
      return { change, larger, sign: findSign(change) };
    })
    .toSorted((a, b) => rankProblem(a.larger) - rankProblem(b.larger) || b.larger.size - a.larger.size);
}

/** Pairs problems by key. A service that gains an instance is renamed `a + b`, so it also matches its former name. */
function matchProblems(
  before: readonly ProblemMetrics[],
  after: readonly ProblemMetrics[],
): readonly (readonly [ProblemMetrics | undefined, ProblemMetrics | undefined])[] {
  const unmatched = new Map(before.map((each) => [each.key, each]));
  const take = (key: string): ProblemMetrics | undefined => {
    const found = unmatched.get(key);
    unmatched.delete(key);
    return found;
  };
  const exact = after.map(({ key }) => take(key));
  const pairs = after.map((to, nth) => {
    const former = to.service.includes(' + ')
      ? `${to.kind}:${to.service.split(' + ').slice(0, -1).join(' + ')}`
      : '';
    return [exact[nth] ?? take(former), to] as const;
  });
  return [...pairs, ...[...unmatched.values()].map((from) => [from, undefined] as const)];
}

function toSize({ size, of, end }: ProblemSize = { size: 0 }): ProblemSize {
  return { size, ...(of !== undefined && { of }), ...(end && { end }) };
}

function findSign({ kind, before, after }: ProblemChange): number {
  const [from, to] = [measureProblem(before), measureProblem(after)];
  // No change is claimed if the shorter wait was cut short, because its length is only a lower bound.
  if ((to < from ? after : before).end === 'cut_short' && Math.max(from, to) !== Infinity) return 0;
  // Only substantial problems are listed, so one that appears or vanishes is not noise, however small.
  const noise = Math.min(from, to) === 0 ? NO_NOISE : getTimingNoise(findSummedKind(kind));
  return compareSizes([from], [to], noise);
}
