/**
 * Confidence intervals for shares and quantiles over many seeds, with a coverage of at least 95 %. The intervals are
 * computed and not sampled, so that equal runs give equal intervals. Each interval stands for itself: comparisons of
 * several configurations at once are left out.
 */
import { exp, log, sqrt } from '../../kernel/arithmetic.ts';

/** Standard normal deviate of 97.5 %. */
const Z = 1.959963984540054;

/** The probability outside an interval of 95 %, at either end. */
const TAIL = 0.025;

/** Two values, the lower first. */
export interface Interval {
  readonly from: number;
  readonly to: number;
}

/**
 * Wilson's score interval for a share, if `hits` of `trials` were seen. Unlike the interval of the textbooks, it never
 * leaves [0, 1], and it is useful for 0 of n, too. Without trials, the interval is [0, 1].
 */
export function computeShareInterval(hits: number, trials: number): Interval {
  if (trials === 0) return { from: 0, to: 1 };
  const share = hits / trials;
  const z2 = Z * Z;
  const centre = share + z2 / (2 * trials);
  const reach = Z * sqrt((share * (1 - share)) / trials + z2 / (4 * trials * trials));
  const scale = 1 + z2 / trials;
  return {
    from: hits === 0 ? 0 : Math.max(0, (centre - reach) / scale),
    to: hits === trials ? 1 : Math.min(1, (centre + reach) / scale),
  };
}

/**
 * The quantile `q` of `sorted`: the lowest value such that at least the share `q` of all values lies at or below it.
 */
export function computeQuantile(sorted: readonly number[], q: number): number {
  return sorted[Math.max(0, Math.ceil(q * sorted.length) - 1)] ?? 0;
}

/**
 * The interval between two of the values that contains the quantile `q` (strictly between 0 and 1) of the distribution
 * from which the values were drawn. The number of values below the quantile is binomial, whatever the distribution.
 * Null if there are too few values (for the median: fewer than six).
 */
export function computeQuantileInterval(sorted: readonly number[], q: number): Interval | null {
  const n = sorted.length;
  const below = accumulateBinomial(n, q);
  // The quantile lies under the value at rank r (from 1) when fewer than r values are below it.
  let lower = 0;
  while (lower < n && (below[lower] ?? 1) <= TAIL) lower += 1;
  let upper = n;
  while (upper > 0 && 1 - (below[upper - 1] ?? 0) <= TAIL) upper -= 1;
  const from = sorted[lower - 1];
  const to = sorted[upper];
  return from === undefined || to === undefined ? null : { from, to };
}

/** The probabilities of at most 0, 1, ... n hits in `n` trials, if each trial hits with the probability `p`. */
function accumulateBinomial(n: number, p: number): readonly number[] {
  const odds = log(p / (1 - p));
  const chances: number[] = [];
  let logChance = n * log(1 - p);
  let sum = 0;
  for (let hits = 0; hits <= n; hits += 1) {
    sum += exp(logChance);
    chances.push(sum);
    logChance += odds + log((n - hits) / (hits + 1));
  }
  return chances;
}
