/**
 * Chooses the steps that a check needs, although no run may show their gain: those that remove a failing risk, and
 * those that lessen a hazard, whose damage depends on a race.
 */
import { type StandardPractice, standardPractices } from '../catalog/rules/practices.ts';
import type { Scenario } from '../scenario/model.ts';
import type { Plan } from './candidates/complete.ts';
import type { Edits } from './edits/edit.ts';
import type { FixCase } from './search/fix-case.ts';
import type { FixSearcher } from './search/searcher.ts';
import { joinSteps, type Steps } from './trials/trials.ts';

interface PrecautionGoal {
  /** The practices that lessen the hazards which are left. */
  readonly lessening: readonly StandardPractice[];
  readonly countRisks: (fixed: Scenario) => number;
  /** Returns the user's scenario with the edits; null if they are not valid. */
  readonly applyEdits: (edits: Edits) => Scenario | null;
}

/** Returns the moves to add to `plan`. No case that passes with `plan` fails with them. */
export function* choosePrecautions(
  searcher: FixSearcher,
  plan: Plan,
  cases: readonly FixCase[],
  goal: PrecautionGoal,
): Steps<Plan> {
  const wanted: Edits[] = [];
  for (const name of standardPractices) {
    const move = selectMove(searcher, [...plan, ...wanted], name, goal);
    if (move.length > 0 && (yield* searcher.isSafe([...plan, ...wanted, move]))) wanted.push(move);
  }
  if (wanted.length === 0) return [];
  const failing = yield* listFailing(searcher, plan, cases);
  function* harms(moves: Plan): Steps<boolean> {
    return (yield* listFailing(searcher, [...plan, ...moves], cases)).some((each) => !failing.includes(each));
  }
  if (!(yield* harms(wanted))) return wanted;
  const harmless: Edits[] = [];
  for (const move of wanted) if (!(yield* harms([...harmless, move]))) harmless.push(move);
  return harmless;
}

/** The missing edits of a practice, if the goal calls for them. Code only goes to the clients that have a risk. */
function selectMove(
  searcher: FixSearcher,
  plan: Plan,
  name: StandardPractice,
  { lessening, countRisks, applyEdits }: PrecautionGoal,
): Edits {
  const taken = searcher.complete(plan);
  const missing = searcher.parts[name].filter(({ target }) => taken.every((edit) => edit.target !== target));
  const before = missing.length > 0 && applyEdits(taken);
  if (!before) return [];
  // New nodes are left to the user, because only real damage justifies them.
  const apply = (move: Edits): Scenario | null => {
    const after = applyEdits(searcher.complete([...plan, move]));
    return after?.nodes.length === before.nodes.length ? after : null;
  };
  if (lessening.includes(name)) return apply(missing) ? missing : [];
  const risks = countRisks(before);
  const removesRisk = (move: Edits): boolean => risks > 0 && countRisks(apply(move) ?? before) < risks;
  return removesRisk(missing) ? missing.filter((edit) => !edit.isCode || removesRisk([edit])) : [];
}

/** A case whose run cannot be made counts as failing. */
function* listFailing(
  searcher: FixSearcher,
  plan: Plan,
  cases: readonly FixCase[],
): Steps<readonly FixCase[]> {
  const totals = yield* joinSteps(cases.map((each) => searcher.measure(plan, each, 'lost')));
  return cases.filter((_, nth) => !totals[nth] || Object.values(totals[nth]).some((size) => size > 0));
}
