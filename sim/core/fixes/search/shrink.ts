/** Reduces a plan to the smallest one that does as well: fewer moves, and smaller steps. */
import type { Scenario } from '../../scenario/model.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { Plan } from '../candidates/complete.ts';
import type { Edits } from '../edits/edit.ts';
import type { Steps } from '../trials/trials.ts';

/** `suffices` says whether a plan without `move`, or with a milder form of it, does about as well. */
export function* shrinkPlan(
  scenario: Scenario,
  plan: Plan,
  doubtful: Plan,
  suffices: (smaller: Plan, move: Edits, isDropped: boolean) => Steps<boolean>,
): Steps<Plan> {
  let smallest = plan;
  for (const move of doubtful.toReversed()) {
    if (yield* suffices(replaceMove(smallest, move, []), move, true)) {
      smallest = replaceMove(smallest, move, []);
      continue;
    }
    // A bisection, since a bolder value does what a milder one does.
    const forms = [...listMilderForms(scenario, move), move];
    let [low, high] = [0, forms.length - 1];
    while (low < high) {
      const middle = Math.floor((low + high - 1) / 2);
      const tight = forms[middle]!.map((edit) => edit.withoutHeadroom ?? edit);
      if (yield* suffices(replaceMove(smallest, move, tight), move, false)) high = middle;
      else low = middle + 1;
    }
    smallest = replaceMove(smallest, move, forms[high]!);
  }
  return smallest;
}

function replaceMove(plan: Plan, move: Edits, form: Edits): Plan {
  return plan.map((each) => (each === move ? form : each)).filter(({ length }) => length > 0);
}

/** The mildest first. */
function listMilderForms({ chaos, workloads }: Scenario, move: Edits): Plan {
  const { milder = [], changes } = move[0]!;
  // Traffic that reaches a limit without any outage may reach a higher one after the run, so that limit stays removed.
  const isUndisturbed =
    chaos.length === 0 && workloads.every((each) => isPublisher(each) || each.startUs === 0);
  if (isUndisturbed && changes[0]?.value === UNSET) return [];
  return milder.map((_, step) => move.map((edit) => ({ ...edit, ...edit.milder?.[step], milder: [] })));
}
