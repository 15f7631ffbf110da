/** Tells a check that has failed from one that a limit of the run or of the model leaves inconclusive. */
import { isKnownGap } from '../../scenario/results.ts';
import type { Failure, AnalysedResult, Verdict } from './result.ts';

/**
 * The verdict of a complete run. It is `unknown` if its only failure is that the trial of its routes reached a limit.
 */
export function decideVerdict(failures: readonly Partial<Pick<Failure, 'line' | 'limit'>>[]): Verdict {
  if (failures.length === 0) return 'passed';
  return failures.every(({ limit }) => limit !== undefined) ? 'unknown' : 'failed';
}

/**
 * True if a limit ended the run or the trial of its routes. How such a run ends is not known, even if it has failed.
 */
export function hasReachedLimit({ failures }: Pick<AnalysedResult, 'failures'>): boolean {
  return failures.some(({ limit }) => limit !== undefined);
}

/** True if nothing but known gaps of the model stands against a pass. */
export function isLeftOpen(failures: readonly Pick<Failure, 'gap'>[]): boolean {
  return failures.length > 0 && failures.every(({ gap }) => isKnownGap(gap));
}

/** The verdict for a check. Unlike the run's own, it is also `unknown` for a complete run that met a known gap. */
export function getCheckVerdict({
  verdict,
  failures,
}: Pick<AnalysedResult, 'verdict' | 'failures'>): Verdict {
  return isLeftOpen(failures) ? 'unknown' : verdict;
}
