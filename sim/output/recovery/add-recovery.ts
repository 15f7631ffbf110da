/** Joins the recovery of a run that ends badly with the advice for next time. */
import type { Advice } from '../../analysis/result/answer.ts';
import type { RecoveryPlan } from '../../analysis/result/recovery.ts';
import type { RecoveryOutcome } from '../../fixes/recovery/plan.ts';
import { describeRecoveryPlan } from './describe-plan.ts';

const NO_ADVICE: Advice = { sentence: '', gain: '', price: '', lines: [], command: '' };

const FAILURE_CAVEATS = {
  no_safe_plan: 'No safe way to recover the cluster was found.',
  out_of_budget: 'No safe way to recover the cluster was found within the budget.',
};

/** Puts the plan before the advice. If there is no tested change, the plan takes its place. */
export function addRecovery(given: Advice | null, { plan, failure }: RecoveryOutcome): Advice | null {
  const advice = given ?? NO_ADVICE;
  if (plan === null) {
    if (failure === undefined) return given;
    const { caveats = [], claims = [] } = advice;
    return { ...advice, claims, caveats: [...caveats, FAILURE_CAVEATS[failure]] };
  }
  const described = describeRecoveryPlan(plan);
  const hasChange = advice.set !== undefined || advice.kind === 'choice';
  const untested = advice.kind === 'no_change' ? '' : `${advice.sentence} ${advice.price}`.trim();
  const nextTime = hasChange ? advice.sentence : untested;
  return {
    ...advice,
    ...(!hasChange && toRepair(described)),
    first_step: described,
    sentence: described.sentence + (nextTime && ` For next time: ${nextTime}`),
    next_time: nextTime,
  };
}

/** The plan as advice of its own. */
function toRepair({ sentence, set, command, steps, outcome }: RecoveryPlan): Advice {
  const lines = steps
    .flatMap(({ commands }) => commands)
    .map(({ node, text }) => ({ place: 'shell', text: `${text} # on ${node}` }) as const);
  return { sentence, set, command, lines, gain: outcome, price: '', kind: 'repair' };
}
