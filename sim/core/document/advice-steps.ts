/** The steps of a change, each with its reason. */
import type { Advice } from '../analysis/result/answer.ts';

export interface AdviceSteps {
  readonly curing: readonly string[];
  /** They follow, and prepare for other failures than that of the run. */
  readonly hardening: readonly string[];
}

export function listAdviceSteps({ instructions = [], reasons = [] }: Advice): AdviceSteps {
  const steps = instructions.map((instruction) => {
    const own = reasons.find((each) => each.instruction === instruction);
    return { text: addReason(instruction, own?.reason), isHardening: own?.is_hardening === true };
  });
  const select = (wanted: boolean): readonly string[] =>
    steps.filter(({ isHardening }) => isHardening === wanted).map(({ text }) => text);
  return { curing: select(false), hardening: select(true) };
}

/** The part of the advice that is for next time. */
export function omitRecovery(advice: Advice): Advice {
  const { first_step: plan, next_time: sentence = advice.sentence, ...rest } = advice;
  if (plan === undefined || advice.kind !== 'repair') return { ...rest, sentence };
  return { ...rest, sentence, instructions: [], gain: '', lines: [], set: [] };
}

/** The recovery, and `sentence` with the reasons, for where there is no room for a list. */
export function formatSteps(advice: Advice): string {
  const { sentence, instructions = [], reasons = [], first_step: plan } = advice;
  if (plan !== undefined) {
    const change = formatSteps(omitRecovery(advice));
    const cost = plan.lost === 0 ? '' : plan.outcome;
    return [`To recover: ${plan.sentence}`, cost, change && `For next time: ${change}`]
      .filter(Boolean)
      .join(' ');
  }
  // A single step ends the sentence.
  if (instructions.length < 2 || reasons.length === 0)
    return addReason(sentence, instructions.length === 1 ? reasons[0]?.reason : '');
  const { curing, hardening } = listAdviceSteps(advice);
  return [...curing, ...(hardening.length > 0 ? ['To harden the setup:', ...hardening] : [])].join(' ');
}

function addReason(sentence: string, reason = ''): string {
  return reason === '' ? sentence : `${sentence.slice(0, -1)}, ${reason}.`;
}
