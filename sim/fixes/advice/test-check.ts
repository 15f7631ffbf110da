/** Finds out whether the scenario passes `watership test` with the fix. The search has made most of these runs. */
import { judgeSeeds } from '../../analysis/checks/judge-seeds.ts';
import type { JudgedCheck } from '../../analysis/checks/judged-check.ts';
import type { Plan } from '../candidates/complete.ts';
import { type Edits, listChanges } from '../edits/edit.ts';
import type { CheckedTrial, TestedCheck } from '../found-fix.ts';
import { type CheckCase, type CheckRuns, listChecks } from '../search/check-runs.ts';
import { listMoves } from '../search/choose-steps.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import { type FixContext, listPatchedMoves } from './context.ts';

/** Null if the search had no check. */
export function* testCheck(context: FixContext): Steps<TestedCheck | null> {
  const { searcher, cases, choices } = context.fix;
  const { check } = cases;
  if (check === null) return null;
  const advised = listPatchedMoves(context.fix);
  const patched = advised.filter((move) => !changesOnlySteps(move));
  const lacksOperatorStep = patched.length < advised.length;
  const own = (lacksOperatorStep ? null : context.reduced?.confirmed) ?? (yield* searcher.run(patched));
  const failsOwn = own !== null && fails(record(own, check.own));
  const hasChoices = failsOwn && choices.length > 0 && context.reduced === undefined && !lacksOperatorStep;
  const plan = hasChoices ? [...patched, ...listMoves(choices)] : patched;
  const scenario = searcher.trials.apply(listChanges(searcher.complete(plan)), check.planned.scenario);
  if (scenario === null) return null;
  const { runs, isComplete } = yield* runCheck(context, check, plan);
  // Exact counts only apply at full size, and only the user's run is known there.
  const isReduced = context.reduced !== undefined;
  const known = isReduced || runs.length === 0 ? [own ? record(own, check.own) : []].flat() : runs;
  const judgements = runs.flatMap(({ variation, run }) =>
    variation.aim ? [] : (run.check?.asWritten ?? []),
  );
  const isWhole = isComplete && !isReduced;
  const ofSeeds = isWhole ? judgeSeeds(scenario.expect, judgements).filter(({ held }) => !held) : [];
  const hasFailed = ofSeeds.length > 0 || known.some(fails);
  const verdict = isWhole ? 'passed' : 'unknown';
  return {
    verdict: hasFailed ? 'failed' : verdict,
    hasChoices,
    lacksOperatorStep,
    scenario,
    runs: known,
    ofSeeds,
  };
}

/** A patch leaves `chaos` as it is, so it lacks advice such as restarting one node at a time. */
function changesOnlySteps(move: Edits): boolean {
  return listChanges(move).every(({ path }) => /^chaos\b/.test(path));
}

/** Without a change to test, the first failure is enough. With one, the answer needs all, to say what would pass. */
function* runCheck(
  { fix: { searcher }, reduced }: FixContext,
  check: CheckRuns,
  plan: Plan,
): Steps<{ readonly runs: readonly CheckedTrial[]; readonly isComplete: boolean }> {
  const runs: CheckedTrial[] = [];
  let isComplete = check.seeds.length > 0 && reduced === undefined;
  function* runAll(cases: readonly CheckCase[]): Steps<void> {
    for (const each of cases) {
      const trial = isComplete ? yield* searcher.run(plan, each) : null;
      if (trial !== null) runs.push(record(trial, each));
      isComplete = trial !== null && (plan.length > 0 || !hasDamage(runs.at(-1)!.checked));
    }
  }
  yield* runAll(check.seeds);
  if (isComplete) yield* runAll(yield* check.listInstants(searcher.complete(plan)));
  return { runs, isComplete };
}

function record(trial: Trial, each: CheckCase): CheckedTrial {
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
