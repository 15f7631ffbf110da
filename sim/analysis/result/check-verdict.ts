/** Tells a check that has failed from one that a limit of the model leaves inconclusive. */
import { isKnownGap } from '../../scenario/results.ts';
import type { Failure, AnalysedResult, Verdict } from './result.ts';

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
