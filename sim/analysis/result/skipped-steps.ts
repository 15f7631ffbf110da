/** Decides whether two runs can be compared, and whether a run's figures are final enough to quote. */
import type { AnalysedResult } from './result.ts';
import type { StepOutcome } from './step-outcome.ts';

/** True if a fault happened in `original` but not in `other`. The two runs then cannot be compared. */
export function missesFault(
  other: Pick<AnalysedResult, 'failures'>,
  original: Pick<AnalysedResult, 'failures'>,
): boolean {
  const count = ({ failures }: typeof other): number => failures.filter((each) => each.step_skipped).length;
  return count(other) > count(original);
}

/** True if a step that took effect in `original` did nothing in `other`, such as a start that overtook its stop. */
export function disablesStep(
  other: Pick<AnalysedResult, 'steps' | 'step_keys'>,
  original: Pick<AnalysedResult, 'steps' | 'step_keys'>,
): boolean {
  const list = (
    { steps = [], step_keys: keys = [] }: typeof other,
    outcome: StepOutcome['outcome'],
  ): readonly string[] => keys.filter((_, nth) => steps[nth]!.outcome === outcome);
  const [effective, idle] = [list(original, 'took_effect'), list(original, 'no_effect')];
  return list(other, 'no_effect').some((step) => effective.includes(step) && !idle.includes(step));
}

/** False if the run ended before it was quiet, or before a step had finished. Its figures could still change. */
export function isQuotable({ steps = [], unsettled }: Pick<AnalysedResult, 'steps' | 'unsettled'>): boolean {
  // A run that reached the cap during a boot is final: the boot hangs, and its node stays down.
  const isFinal =
    unsettled === undefined ||
    (unsettled.ended_by === 'cap' && unsettled.pending.some(({ kind }) => kind === 'boot'));
  return isFinal && steps.every(({ outcome }) => outcome !== 'unfinished');
}
