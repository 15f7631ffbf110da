/** Finds out whether the scenario passes `watership test` with the fix. The search has made most of these runs. */
import { judgeSeeds } from '../../analysis/checks/judge-seeds.ts';
import type { JudgedCheck } from '../../analysis/checks/judged-check.ts';
import { changesCheck } from '../../scenario/settings/check-keys.ts';
import type { Plan } from '../candidates/complete.ts';
import { type Edits, listChanges } from '../edits/edit.ts';
import type { CheckedTrial, TestedCheck } from '../found-fix.ts';
import { type CheckCase, type CheckRuns, listChecks } from '../search/check-runs.ts';
import { listMoves } from '../search/choose-steps.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import { type FixContext, listPatchedMoves } from './context.ts';

/** Null if the search had no check. */
export function* testCheck(context: FixContext): Steps<TestedCheck | null> {
  const { cases, choices } = context.fix;
  const { check } = cases;
  if (check === null) return null;
  const advised = listPatchedMoves(context.fix);
  const patched = advised.filter((move) => !isOperatorStep(move));
  const whole = [...advised, ...listMoves(choices)];
  const ofPatch = yield* judgePlan(context, check, patched, 'first_damage');
  if (ofPatch?.verdict !== 'failed' || whole.length === 0) return ofPatch;
  const ofWhole =
    whole.length > patched.length ? yield* judgePlan(context, check, whole, 'first_damage') : null;
  if (ofWhole?.verdict === 'passed')
    return { ...ofPatch, passesWith: patched.length < advised.length ? 'operator_steps' : 'choices' };
  // Only all runs together show which `expect` would accept what the patch leaves.
  return patched.length === 0 ? ofPatch : yield* judgePlan(context, check, patched, 'end');
}

/** A patch leaves `chaos` as it is, so it lacks advice such as restarting one node at a time. */
function isOperatorStep(move: Edits): boolean {
  return listChanges(move).every(({ path }) => changesCheck(path));
}

function* judgePlan(
  context: FixContext,
  check: CheckRuns,
  plan: Plan,
  until: 'first_damage' | 'end',
): Steps<TestedCheck | null> {
  const { searcher } = context.fix;
  const edits = searcher.complete(plan);
  const scenario = searcher.trials.apply(listChanges(edits), check.planned.scenario);
  if (scenario === null) return null;
  let isComplete = check.seeds.length > 0 && context.reduced === undefined;
  const runs = isComplete ? [] : yield* listOwnRun(context, check, plan);
  function* runAll(cases: readonly CheckCase[]): Steps<void> {
    for (const each of cases) {
      const trial = isComplete ? yield* searcher.run(plan, each) : null;
      if (trial !== null) runs.push(record(trial, each));
      isComplete = trial !== null && (until === 'end' || !hasDamage(runs.at(-1)!.checked));
    }
  }
  yield* runAll(check.seeds);
  if (isComplete) yield* runAll(yield* check.listInstants(edits));
  const judgements = runs.flatMap(({ variation, run }) =>
    variation.aim ? [] : (run.check?.asWritten ?? []),
  );
  const ofSeeds = isComplete ? judgeSeeds(scenario.expect, judgements).filter(({ held }) => !held) : [];
  const otherwise = isComplete ? 'passed' : 'unknown';
  const verdict = ofSeeds.length > 0 || runs.some(fails) ? 'failed' : otherwise;
  const { scenario: written } = context.options.check ?? check.planned;
  return { verdict, isComplete, written, scenario, runs, ofSeeds };
}

/** The only run of the check that a large scenario may have: the user's own, at full size. */
function* listOwnRun(context: FixContext, check: CheckRuns, plan: Plan): Steps<CheckedTrial[]> {
  const { fix, reduced, scenario, run, options } = context;
  const { firstSeed, seeds } = options.check ?? check.planned;
  const { seed } = run.result;
  const isOfCheck =
    (options.check?.scenario ?? scenario) === scenario && seed >= firstSeed && seed < firstSeed + seeds;
  if (!isOfCheck) return [];
  if (plan.length === 0) return [record({ scenario, run }, check.own)];
  const isWholePatch = plan.length === listPatchedMoves(fix).length && !plan.some(isOperatorStep);
  const trial = reduced ? isWholePatch && reduced.confirmed : yield* fix.searcher.run(plan);
  return trial ? [record(trial, check.own)] : [];
}

function record(trial: Pick<Trial, 'scenario' | 'run'>, each: CheckCase): CheckedTrial {
  return { variation: each.variation!, run: trial.run, checked: listChecks(trial, each) };
}

/** A seed also fails by its own verdict, which covers a step that never happened. */
function fails({ variation, run, checked }: CheckedTrial): boolean {
  const hasFailed = variation.aim === undefined && run.result.verdict === 'failed';
  return hasFailed || checked.some(({ held }) => !held);
}

/** False if the checks hold, or only fail on a gap of the scenario, such as a missing version. */
export function hasDamage(checked: readonly JudgedCheck[]): boolean {
  return checked.some(({ held, gap }) => !held && gap === undefined);
}
