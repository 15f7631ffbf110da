/** The words for what became of a step. */
import type { PerformedStep, ChaosRow } from '../../scenario/chaos/row-model.ts';
import { describeStep } from '../../scenario/chaos/step-text.ts';
import type { StepOutcome } from '../../analysis/result/step-outcome.ts';
import { toExcerpt } from '../../text/printable.ts';

export const OUTCOME_PHRASES: Readonly<Record<StepOutcome['outcome'], string>> = {
  took_effect: 'succeeded',
  no_effect: 'had no effect',
  failed: 'failed',
  unfinished: 'never finished',
};

const REASON_CHARACTERS_MAX = 200;

export function shortenStepReason(reason: string): string {
  return toExcerpt(reason, REASON_CHARACTERS_MAX);
}

/** What a step did, in the past tense: `mq1 was frozen for 40 s`, or `An operator ran …, but that failed`. */
export function describePerformed(
  { action, report: { outcome } }: PerformedStep,
  forUs: number | null,
): string {
  const { past, attempt } = describeStep(action, forUs);
  // A start is not reported as failed, because a failed boot has events of its own.
  const isLaunch = action.verb === 'start' && outcome !== 'no_effect';
  return outcome === 'took_effect' || isLaunch ? past : `${attempt}, but that ${OUTCOME_PHRASES[outcome]}`;
}

/** What a step does when it begins. */
export function nameStep({ action, forUs }: Pick<ChaosRow, 'action' | 'forUs'>): string {
  return describeStep(action, forUs).shown.began;
}
