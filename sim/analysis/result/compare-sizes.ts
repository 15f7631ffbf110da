/**
 * Decides whether the size of a problem, in messages or seconds, differs between two sets of runs by more than noise.
 * Every comparison of runs uses this. Printed figures are exact, and allow for no noise.
 */
import { sqrt } from '../../kernel/arithmetic.ts';
import type { SummedKind } from './problem-order.ts';

/** Two runs that differ only in timing differ by up to `slack`, or by this share of the larger size. */
export interface Noise {
  readonly slack: number;
  readonly share: number;
}

export const NO_NOISE: Noise = { slack: 0, share: 0 };

/** Two runs of the same setup with different timing differ by about this share. */
export const NOISE_SHARE = 0.1;
/** Differences this small are noise, because even the quickest reconnect misses a publish or repeats a delivery. */
export const TIMING_SLACK_MESSAGES = 2;
export const TIMING_SLACK_SECONDS = 1;

/**
 * Returns the noise between two seeds. The kinds that every reconnect raises get a slack, and so does a problem
 * without a total. Losses get none.
 */
export function getTimingNoise(kind: SummedKind | undefined): Noise {
  switch (kind) {
    case 'expectations':
      return NO_NOISE;
    case 'wait':
    case 'late':
      return { slack: TIMING_SLACK_SECONDS, share: NOISE_SHARE };
    case 'refused':
    case 'duplicates':
    case 'redelivered':
    case undefined:
      return { slack: TIMING_SLACK_MESSAGES, share: NOISE_SHARE };
    default:
      return { slack: 0, share: NOISE_SHARE };
  }
}

/** A count, or a time in seconds, over a set of runs. */
export interface MeanRange {
  readonly min: number;
  readonly mean: number;
  readonly max: number;
  /** The standard error of the mean. */
  readonly error: number;
}

/** Computes the mean of the measured values and the range around it. Null if no value was measured. */
export function computeRange(values: readonly (number | null)[]): MeanRange | null {
  const measured = values.filter((value) => value !== null);
  const { length } = measured;
  if (length === 0) return null;
  const mean = measured.reduce((sum, value) => sum + value, 0) / length;
  const squares = measured.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
  return {
    min: measured.reduce((a, b) => Math.min(a, b)),
    mean,
    max: measured.reduce((a, b) => Math.max(a, b)),
    error: length < 2 ? 0 : sqrt(squares / (length - 1) / length),
  };
}

/**
 * 1 if the size has grown, -1 if it has shrunk, and 0 for noise. Each side has one size for each of its runs, and
 * Infinity for a wait that never ends. The share of endless waits is compared first, and the finite sizes on a tie.
 */
export function compareSizes(before: readonly number[], after: readonly number[], noise: Noise): number {
  const compare = (read: (size: number) => number | null, allowed: Noise): number => {
    const [was, is] = [computeRange(before.map(read)), computeRange(after.map(read))];
    return was && is ? compareRanges(was, is, allowed) : 0;
  };
  return (
    compare((size) => Number(size === Infinity), { ...noise, slack: 0 }) ||
    compare((size) => (size === Infinity ? null : size), noise)
  );
}

/** Compares two sets of sizes by their summaries. The means decide first, and then the worst runs. */
export function compareRanges(before: MeanRange, after: MeanRange, { slack, share }: Noise): number {
  const compare = (figure: 'mean' | 'max', findSeedMargin: (less: MeanRange, more: MeanRange) => number) => {
    const [less, more] = before[figure] < after[figure] ? [before, after] : [after, before];
    const allowed = Math.max(slack, share * more[figure], findSeedMargin(less, more));
    return more[figure] - less[figure] > allowed ? Math.sign(after[figure] - before[figure]) : 0;
  };
  // The seeds explain a difference of the means of up to two standard errors, but only if the better set had a run that
  // was as bad.
  const ofMeans = compare('mean', (less, more) =>
    more.mean <= less.max ? 2 * sqrt(less.error * less.error + more.error * more.error) : 0,
  );
  // A change that hits only some seeds spreads the runs so far that their mean proves nothing. It still counts if the
  // worst runs are further apart than any two runs of the better set, so even a rare new loss is not noise.
  return ofMeans || compare('max', (less) => less.max - less.min);
}
