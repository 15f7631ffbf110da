/** The recovery and the change of an advice, apart or in one text. */
import type { Advice } from '../../analysis/result/answer.ts';

/** The part of the advice that is for next time. */
export function omitRecovery(advice: Advice): Advice {
  const { first_step: plan, next_time: sentence = advice.sentence, ...rest } = advice;
  if (plan === undefined || advice.kind !== 'repair') return { ...rest, sentence };
  return { ...rest, sentence, gain: '', lines: [], set: [] };
}

/** For where there is no room for a table. */
export function formatSteps(advice: Advice): string {
  const { sentence, first_step: plan } = advice;
  if (plan === undefined) return sentence;
  const { sentence: change } = omitRecovery(advice);
  const cost = plan.lost === 0 ? '' : plan.outcome;
  return [`To recover: ${plan.sentence}`, cost, change && `For next time: ${change}`]
    .filter(Boolean)
    .join(' ');
}
