/** Compares two runs by the sizes of their damages, the most serious first, and ignores differences of timing. */
import { LONG_OUTAGE_S } from '../measures/run-metrics.ts';

interface MeasureNoise {
  /** Two runs that differ only in timing differ by up to this amount, or by this share of the larger size. */
  readonly slack: number;
  readonly share: number;
}

const TIGHT = { slack: 0, share: 0.1 };
/** For measures that any reconnect moves a little, by skipping a publish or repeating a delivery. */
const RECONNECT = { slack: 2, share: 0.25 };

/**
 * The measures, the most serious first. With `down`, the cluster or a queue ends down. With `split`, the run ends
 * partitioned or with a node down, which a race can decide. `outage` and `latency` are in seconds.
 */
const NOISE = {
  lost: TIGHT,
  dropped: TIGHT,
  stuck: TIGHT,
  down: TIGHT,
  split: { slack: 0, share: 0.25 },
  not_recovered: TIGHT,
  unconfirmed: TIGHT,
  parked: TIGHT,
  shortages: TIGHT,
  expectations: { slack: 0, share: 0 },
  outage: RECONNECT,
  refused: RECONNECT,
  latency: { slack: 10, share: 0.25 },
  unroutable: TIGHT,
  duplicates: RECONNECT,
  redelivered: RECONNECT,
} satisfies Record<string, MeasureNoise>;

export type GoalMeasure = keyof typeof NOISE;
export type DamageSizes = Readonly<Record<GoalMeasure, number>>;

/** The most serious first. */
export const goalMeasures = Object.keys(NOISE) as readonly GoalMeasure[];

export const NO_DAMAGE = Object.fromEntries(goalMeasures.map((measure) => [measure, 0])) as DamageSizes;

export function listGraver(measure: GoalMeasure): readonly GoalMeasure[] {
  return goalMeasures.slice(0, goalMeasures.indexOf(measure));
}

/** Messages are not processed, or something stays broken. */
export const failureMeasures = listGraver('expectations');

/** Negative if `after` is smaller, and 0 for noise. */
export function compareSizes(measure: GoalMeasure, before: number, after: number): number {
  const { slack, share } = NOISE[measure];
  return Math.abs(after - before) > Math.max(slack, share * Math.max(before, after)) ? after - before : 0;
}

/** True if the damage has shrunk beyond noise, or to zero from any size. */
export function isSmaller(measure: GoalMeasure, before: number, after: number): boolean {
  return (after === 0 && before > 0) || compareSizes(measure, before, after) < 0;
}

/** True if a partial gain is worth a step. From `outage` down, the damage must halve, or a long wait be saved. */
export function isRelief(measure: GoalMeasure, before: number, after: number): boolean {
  if (measure === 'outage' && before - after >= LONG_OUTAGE_S) return true;
  return listGraver('outage').includes(measure) || 2 * after <= before;
}

/** The most serious measure that differs, and whether it improves. Null if none does. */
export function compareDamages(
  before: DamageSizes,
  after: DamageSizes,
  measures = goalMeasures,
): { readonly measure: GoalMeasure; readonly isBetter: boolean } | null {
  const measure = measures.find((each) => compareSizes(each, before[each], after[each]) !== 0);
  return measure === undefined ? null : { measure, isBetter: after[measure] < before[measure] };
}

/**
 * True if further steps make the run with a fix worse. They shift its timing, so the damage that the fix leaves may
 * grow a little. It may not double, or come to exceed the damage as written.
 */
export function spoilsFix(written: DamageSizes, fixed: DamageSizes, further: DamageSizes): boolean {
  const isTolerated = (measure: GoalMeasure): boolean =>
    further[measure] > fixed[measure] &&
    further[measure] <= 2 * fixed[measure] &&
    (compareSizes(measure, written[measure], further[measure]) <= 0 || fixed[measure] > written[measure]);
  const decisive = failureMeasures.filter((measure) => !isTolerated(measure));
  return compareDamages(fixed, further, decisive)?.isBetter === false;
}
