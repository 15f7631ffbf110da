/** Makes the run of a case as `run` does, and records it. */
import { rulesHook } from '../../sim/app/shared/rules-hook.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { runFeature } from '../../sim/runner/runner.ts';
import { addFix } from '../../sim/commands/run/with-fix.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import type { Journal } from '../../sim/kernel/journal.ts';
import { loadCase, type NetCase } from './cases.ts';
import type { RunRecord } from './compare.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';
import { nameHeadline } from '../../sim/output/words/headline-kinds.ts';
import { readRun } from './read-run.ts';

/** A run that throws is recorded too, so that it does not cost the rest of the record. */
export async function recordCase(each: NetCase): Promise<RunRecord> {
  const { file, seed, mode } = each;
  try {
    const scenario = loadCase(each);
    let journal: Journal | undefined;
    const run = simulate(scenario, { seed, onJournal: (own) => void (journal = own) });
    const final = mode === 'advised' ? await advise(file, scenario, run) : run;
    const { headline, answer } = final.result;
    return {
      journal: journal!.hash(),
      headline: { kind: nameHeadline(headline), gravity: headline.gravity },
      ...readRun(final, answer.do_this?.set),
    };
  } catch (error) {
    return { error: String(error) };
  }
}

/** Searches as `run` does with its default options. */
function advise(file: string, scenario: Scenario, run: ScenarioRun): Promise<ScenarioRun> {
  return runFeature(
    async function* (session) {
      return yield* addFix(run, { file, scenario }, session);
    },
    { ...rulesHook, jobs: 1 },
  );
}
