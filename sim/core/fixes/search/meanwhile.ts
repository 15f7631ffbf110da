/** What can be done while a migration is being prepared. No patch has it, so the checks of the patch miss it. */
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { compareRunsByImpact, type Scorecard } from '../../analysis/verdict/index.ts';
import type { Plan } from '../candidates/complete.ts';
import { isOfClients, onlyContains } from '../edits/edit.ts';
import { movesMessages } from '../measures/moved-messages.ts';
import type { Steps } from '../trials/trials.ts';
import { type GoalMeasure, NO_DAMAGE, compareSizes, listGraver } from './compare.ts';
import { type CureStep, type FixCase, type FixGoal, listNeededMoves } from './fix-case.ts';
import { findFirst } from './minimise.ts';
import type { OfferKind } from './offers.ts';
import type { FixSearcher } from './searcher.ts';

export interface SmallerCure extends CureStep {
  /** A case in which it leaves the damage; undefined if there is none. */
  readonly failsIn: FixCase | undefined;
}

/**
 * A step that is not needed in the end only keeps its row if it cures the run as written, and holds and is safe without
 * the later ones.
 */
export function* dropUnprovenSteps(
  searcher: FixSearcher,
  steps: readonly CureStep[],
  goal: FixGoal,
): Steps<readonly CureStep[]> {
  const kept: CureStep[] = [];
  for (const step of steps) {
    const plan = [...kept, step].flatMap(({ moves }) => moves);
    const isProven =
      step.isNeeded ||
      (!step.moves.flat().some(onlyContains) &&
        !(yield* onlyMovesMessages(searcher, plan)) &&
        (yield* searcher.isLeft([], { ...step, each: searcher.own })) &&
        (yield* findFailingCase(searcher, plan, goal, step.damage.measure)) === undefined &&
        (yield* isHarmless(searcher, plan, step)));
    if (isProven) kept.push(step);
  }
  return kept;
}

/** For the messages that only a migration saves: one smaller change that saves them in the user's run. */
export function* findSmallerCures(
  searcher: FixSearcher,
  steps: readonly CureStep[],
  goal: FixGoal,
): Steps<readonly SmallerCure[]> {
  const { own } = searcher;
  const isCostly = ({ moves }: CureStep): boolean => moves.flat().some(({ cost }) => cost === 'high');
  const first = steps.findIndex(isCostly);
  if (first === -1) return [];
  const earlier = steps.slice(0, first).flatMap(({ moves }) => moves);
  const found: SmallerCure[] = [];
  for (const measure of ['lost', 'stuck', 'unconfirmed', 'duplicates'] as const) {
    const damage = goal.find((each) => each.measure === measure);
    if (damage === undefined || steps.some((step) => step.damage.measure === measure && !isCostly(step)))
      continue;
    const left = { damage, each: own };
    if (!(yield* searcher.isLeft(earlier, left))) continue;
    const scope = { allow: () => ['fix'] as const, disruptionMax: 'client_code' } as const;
    const [step] = yield* searcher.findSteps([{ ...damage, cases: [own] }], scope);
    if (
      step === undefined ||
      step.moves.flat().some(onlyContains) ||
      (yield* searcher.isLeft(step.moves, left))
    )
      continue;
    if ((yield* failsOtherwise(searcher, step)) || !(yield* isHarmless(searcher, step.moves, step))) continue;
    const failsIn = yield* findFailingCase(searcher, step.moves, goal, measure);
    found.push({ ...step, isNeeded: true, failsIn });
  }
  return found;
}

/** For a search without a fix: the steps that still cure the user's run, with the worst case that they fail. */
export function* findOwnCure(
  searcher: FixSearcher,
  ofOwnRun: FixGoal,
  cases: readonly FixCase[],
  allow: (measure: GoalMeasure) => readonly OfferKind[],
): Steps<readonly SmallerCure[]> {
  const steps = (yield* searcher.findSafeSteps(ofOwnRun, { allow })).filter(({ isNeeded }) => isNeeded);
  const plan = listNeededMoves(steps);
  if (steps.length === 0 || (yield* searcher.isLeft(plan, steps[0]!))) return [];
  let worst: { readonly each: FixCase; readonly scorecard: Scorecard } | undefined;
  for (const each of cases.filter((other) => other !== searcher.own)) {
    const result = (yield* searcher.run(plan, each))?.run.result;
    if (result === undefined || !isQuotable(result)) continue;
    const check = { ...steps[0]!, moves: plan, each };
    const fails = (yield* searcher.isLeft(plan, check)) || (yield* failsOtherwise(searcher, check));
    if (fails && (!worst || compareRunsByImpact(result.scorecard, worst.scorecard) > 0))
      worst = { each, scorecard: result.scorecard };
  }
  return steps.map((step) => ({ ...step, failsIn: worst?.each }));
}

function* findFailingCase(
  searcher: FixSearcher,
  plan: Plan,
  goal: FixGoal,
  measure: GoalMeasure,
): Steps<FixCase | undefined> {
  const damage = goal.findLast((each) => each.measure === measure);
  return (
    damage &&
    (yield* findFirst(
      damage.cases.filter(({ check }) => check !== 'other_node'),
      (each) => searcher.isLeft(plan, { damage, each }),
    ))
  );
}

function* onlyMovesMessages(searcher: FixSearcher, plan: Plan): Steps<boolean> {
  const trial = yield* searcher.run(plan);
  return trial !== null && movesMessages(searcher.trials.baseline.run.result, trial.run.result);
}

/** Republishing always risks duplicates. Any other price is too high for a change that is soon undone. */
function* failsOtherwise(searcher: FixSearcher, { moves, each, damage }: CureStep): Steps<boolean> {
  const before = (yield* searcher.measure([], each, damage.measure)) ?? NO_DAMAGE;
  const after = (yield* searcher.measure(moves, each, damage.measure))!;
  return listGraver('duplicates').some(
    (measure) => compareSizes(measure, before[measure], after[measure]) > 0,
  );
}

/** Only a change of the cluster is worth the further runs of the safety gate. */
function* isHarmless(searcher: FixSearcher, plan: Plan, { moves }: CureStep): Steps<boolean> {
  return moves.flat().every(isOfClients) || (yield* searcher.isSafe(plan));
}
