/** What one run gains over another, if that is enough to ask the user for a change. */
import type { StepMeasure } from '../../analysis/result/advice-steps.ts';
import type { ClaimedMeasure } from '../../analysis/result/claim.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { readMeasure } from '../../analysis/verdict/index.ts';
import { compareBeyondNoise, MEASURES } from './acceptance.ts';
import { findOtherMetric } from '../measures/beyond-scorecard.ts';
import { relabelsLoss } from '../measures/moved-messages.ts';
import { isSeriousMeasure, LONG_OUTAGE_S } from '../measures/run-metrics.ts';

/** Any change reshuffles the timing of a failover by about so many seconds, refusals or duplicates. */
const RESHUFFLED = 3;
/** Beside the main damage, a step has to leave at most this share of a wait or a lesser count. */
const LEFT_SHARE_MAX = 0.75;

/**
 * The most serious measure that improves, unless a graver one gets worse. In `goal`, any gain beyond noise counts.
 * `isLuck` is true if the change has no say in how the cluster ends.
 */
export function findStepGain(
  before: RunResult,
  after: RunResult,
  goal?: StepMeasure,
  isLuck = false,
): StepMeasure | null {
  const meetsMore = goal === 'expectations' && after.failures.length < before.failures.length;
  for (const measure of MEASURES.filter((each) => !isLuck || each !== 'ends')) {
    const change = compareBeyondNoise({ before: before.scorecard, after: after.scorecard }, measure);
    if (change === 0 || (['lost', 'unconfirmed'].includes(measure) && relabelsLoss(before, after))) continue;
    if (isSeriousMeasure(measure)) return change < 0 ? measure : null;
    const [from, to] = readBoth(before, after, measure);
    const isClear = from - to >= RESHUFFLED && to <= LEFT_SHARE_MAX * from;
    if (change < 0 && (isClear || meetsMore || measure === goal)) return measure;
  }
  if (meetsMore) return 'expectations';
  return findOtherMetric(before, after, goal === 'other_metric').isBetter ? 'other_metric' : null;
}

/** Of many other runs, some gain a little by luck. So only serious damage or a long outage counts, and has to halve. */
export function findClearGain(before: RunResult, after: RunResult): ClaimedMeasure | null {
  const measure = findStepGain(before, after);
  if (measure === null || measure === 'expectations' || measure === 'other_metric') return null;
  const [from, to] = readBoth(before, after, measure);
  // In a cluster that stays broken, a smaller count only says where the clients happened to be.
  const most = after.scorecard.ends.length > 0 && measure !== 'outage' ? 0 : from / 2;
  return isClearDamage(before, measure) && to <= most ? measure : null;
}

export function hasClearDamage(run: RunResult): boolean {
  return MEASURES.some((measure) => isClearDamage(run, measure));
}

function isClearDamage({ scorecard }: RunResult, measure: ClaimedMeasure): boolean {
  const value = readMeasure(scorecard, measure);
  return measure === 'outage' ? value >= LONG_OUTAGE_S : isSeriousMeasure(measure) && value > 0;
}

/** True if `run` does about as well in `goal` as `best`. */
export function reachesGoal(run: RunResult, best: RunResult, goal: StepMeasure): boolean {
  if (goal === 'expectations') return run.failures.length <= best.failures.length;
  if (goal === 'other_metric') return !findOtherMetric(run, best, true).isBetter;
  return compareBeyondNoise({ before: run.scorecard, after: best.scorecard }, goal) >= 0;
}

function readBoth(before: RunResult, after: RunResult, measure: ClaimedMeasure): readonly [number, number] {
  return [readMeasure(before.scorecard, measure), readMeasure(after.scorecard, measure)];
}
