/** Repeats one run of many to collect the data of its report, which is too large to keep for every run. */
import type { RunResult } from '../../analysis/result/result.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import { type FeatureOptions, runFeature } from '../../runner/runner.ts';
import { invariant } from '../../kernel/invariant.ts';
import { addFix } from './with-fix.ts';
import type { FixSearchOptions } from '../../fixes/search-request.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export function repeatForReport(
  plan: PlannedSet,
  { seed, trace_hash: hash }: Pick<RunResult, 'seed' | 'trace_hash'>,
  {
    remedies,
    effort,
    goal,
    ...options
  }: FeatureOptions & Pick<FixSearchOptions, 'effort' | 'goal'> & { readonly remedies: boolean },
): Promise<ScenarioRun> {
  return runFeature(async function* (session): AsyncFeature<ScenarioRun> {
    const runs: ScenarioRun[] = [];
    yield {
      scenarios: [plan.scenario],
      getSeed: () => seed,
      observed: { forReport: true },
      isRequired: true,
      onRun: (_, run) => void runs.push(run as ScenarioRun),
    };
    const run = plan.rejudge?.(runs[0]!) ?? runs[0]!;
    invariant(run.result.trace_hash === hash, 'a second run of the same seed diverged from the first');
    return remedies ? yield* addFix(run, plan, session, { effort, goal }) : run;
  }, options);
}
