/** Scores advice by the work that got done. It is independent of the scorecard, by which the search itself decides. */
import { LONG_DELAY_US } from '../../sim/analysis/result/ordering.ts';
import { countEvaded } from '../../sim/analysis/result/work-done.ts';
import type { Damage } from './damage.ts';

/** Two runs of the same setup with different timing differ by about this share. */
const NOISE = 0.1;
const DELAY_NOISE_US = 1_000_000;

/** The sign of `a - b`, or 0 if the difference is noise. */
function compareAmounts(a: number, b: number, noise = 0): number {
  return Math.abs(a - b) <= Math.max(noise, NOISE * Math.max(a, b)) ? 0 : Math.sign(a - b);
}

function compareDelays(a: Damage, b: Damage, leastUs: number): number {
  if (a.isDelayCutShort !== b.isDelayCutShort) return Number(a.isDelayCutShort) - Number(b.isDelayCutShort);
  return Math.max(a.delayUs, b.delayUs) < leastUs ? 0 : compareAmounts(a.delayUs, b.delayUs, DELAY_NOISE_US);
}

/**
 * True if `after` keeps every confirmed message and `before` does not, which outweighs all lesser damage. Turning off
 * confirms does not count, because the same messages are then gone without having been confirmed.
 */
function endsConfirmedLoss(before: Damage, after: Damage): boolean {
  const { confirmedLost: lost = 0 } = before;
  const keepsAll = !after.isIncomplete && (after.confirmedLost ?? 0) === 0;
  return lost > 0 && keepsAll && after.gone + countEvaded(after, before) < before.gone;
}

/** True if `a` is better than `b` at the first level on which they differ, and has not bought that with anything. */
function isBetter(a: Damage, b: Damage): boolean {
  if (a.isIncomplete || a.gone > b.gone) return false;
  if (endsConfirmedLoss(b, a)) return true;
  const evaded = countEvaded(a, b);
  const byCount = (
    key: 'gone' | 'unfinished' | 'unprocessed' | 'repeated' | 'unconsumed',
  ): readonly [number, boolean] => [compareAmounts(a[key], b[key]), a[key] + evaded < b[key]];
  // Nobody waits for jobs that no longer reach a consumer.
  const countUnread = ({ unconsumed, unattended = 0 }: Damage): number => unconsumed + unattended;
  const hasSameWork = evaded === 0 && compareAmounts(countUnread(a), countUnread(b)) <= 0;
  const levels = [
    byCount('gone'),
    byCount('unfinished'),
    byCount('unprocessed'),
    [compareDelays(a, b, LONG_DELAY_US), hasSameWork],
    byCount('repeated'),
    byCount('unconsumed'),
    [compareDelays(a, b, 0), hasSameWork],
  ] as const;
  const decisive = levels.find(([order]) => order !== 0);
  return decisive !== undefined && decisive[0] < 0 && decisive[1];
}

/**
 * Negative if `a` is better, positive if `b` is, and 0 if neither is: they differ by noise only, or the one with less
 * damage has done less work, acknowledged earlier, or lost more.
 */
export function compareDamage(a: Damage, b: Damage): number {
  return Number(isBetter(b, a)) - Number(isBetter(a, b));
}

const AMOUNTS = ['gone', 'unfinished', 'unprocessed', 'delayUs', 'repeated', 'unconsumed'] as const;

/** A run without jobs, and so without damage. */
export const NO_DAMAGE: Damage = {
  gone: 0,
  unfinished: 0,
  unprocessed: 0,
  delayUs: 0,
  repeated: 0,
  unconsumed: 0,
  isDelayCutShort: false,
  jobs: 0,
  acknowledgedEarly: 0,
  isIncomplete: false,
};

/**
 * The share of the worst damage that `candidate` removes, from 0 to 1. `sound` is the run that counts as fully
 * repaired; by default, one without any damage. Jobs that merely end badly in another way are not recovered.
 */
export function computeRecoveredShare(broken: Damage, candidate: Damage, sound?: Damage): number {
  if (compareDamage(candidate, broken) >= 0) return 0;
  const goal = sound ?? NO_DAMAGE;
  const key = AMOUNTS.find((each) =>
    each === 'delayUs'
      ? compareDelays(broken, goal, LONG_DELAY_US) > 0
      : compareAmounts(broken[each], goal[each]) > 0,
  );
  if (key === undefined) return 1;
  if (key === 'delayUs' && (candidate.isDelayCutShort || broken.isDelayCutShort))
    return Number(!candidate.isDelayCutShort);
  const isOfJobs = key === 'gone' || key === 'unfinished' || key === 'unprocessed';
  const measure = (damage: Damage): number =>
    isOfJobs
      ? damage.gone +
        damage.unfinished +
        damage.unprocessed +
        Math.max(0, damage.unconsumed - broken.unconsumed)
      : damage[key];
  const computeShare = (amount: (damage: Damage) => number): number => {
    const excess = amount(broken) - amount(goal);
    return excess <= 0 ? 1 : (amount(broken) - amount(candidate)) / excess;
  };
  return Math.max(
    0,
    Math.min(
      1,
      computeShare(measure),
      computeShare((damage) => damage[key]),
    ),
  );
}
