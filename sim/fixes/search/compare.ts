/** Decides whether a step of a fix changes a total by enough to matter. */
import { compareSizes, getTimingNoise, type Noise } from '../../analysis/result/compare-sizes.ts';
import {
  failureKinds,
  listGraver,
  type SummedKind,
  summedKinds,
} from '../../analysis/result/problem-order.ts';
import { compareTotals, type RunTotals } from '../../analysis/result/totals.ts';
import { LONG_OUTAGE_S } from '../measures/run-metrics.ts';

/** A step shifts the timing of a whole run, so the totals that any reconnect moves have more noise. */
function getStepNoise(kind: SummedKind): Noise {
  const noise = getTimingNoise(kind);
  if (kind === 'late') return { slack: 10, share: STEP_NOISE_SHARE };

  return noise.slack > 0 ? { slack: 2, share: STEP_NOISE_SHARE } : noise;
}

const STEP_NOISE_SHARE = 0.25;

/** Negative if `after` is smaller, and 0 for noise. */
export function compareStep(kind: SummedKind, before: number, after: number): number {
  return compareSizes([before], [after], getStepNoise(kind));
}

/** True if the worst of these totals that differs has grown. */
export function isWorseRun(
  before: Required<RunTotals>,
  after: Required<RunTotals>,
  among = summedKinds,
): boolean {
  const changes = compareTotals([before], [after], getStepNoise);
  return changes.find(({ kind }) => among.includes(kind))?.isBetter === false;
}

/** True if the problem has shrunk beyond noise, or to zero from any size. */
export function isSmaller(kind: SummedKind, before: number, after: number): boolean {
  return (after === 0 && before > 0) || compareStep(kind, before, after) < 0;
}

/** True if a partial gain is worth a step. From `wait` down, the problem must halve, or a long wait be saved. */
export function isRelief(kind: SummedKind, before: number, after: number): boolean {
  if (kind === 'wait' && before - after >= LONG_OUTAGE_S) return true;
  return listGraver('wait').includes(kind) || 2 * after <= before;
}

/**
 * True if further steps make the run with a fix worse. They shift its timing, so the problem that the fix leaves may
 * grow a little. It may not double, or come to exceed the problem as written.
 */
export function spoilsFix(
  written: Required<RunTotals>,
  fixed: Required<RunTotals>,
  further: Required<RunTotals>,
): boolean {
  const isTolerated = (kind: SummedKind): boolean =>
    further[kind] > fixed[kind] &&
    further[kind] <= 2 * fixed[kind] &&
    (compareStep(kind, written[kind], further[kind]) <= 0 || fixed[kind] > written[kind]);
  const decisive = failureKinds.filter((kind) => !isTolerated(kind));
  return isWorseRun(fixed, further, decisive);
}
