/** Makes the run of a case, and reads it. Only this file knows the internal result and the search for a fix. */
import { rulesHook } from '../../sim/app/shared/rules-hook.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { runFeature } from '../../sim/runner/runner.ts';
import { checkBlame } from '../../sim/commands/run/check-blame.ts';
import { addFix } from '../../sim/commands/run/with-fix.ts';
import { applyStrict } from '../../sim/inputs/load-options.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import type { Journal } from '../../sim/kernel/journal.ts';
import type { NetCase } from './cases.ts';
import type { RunRecord } from './compare.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';
import { nameHeadline } from '../../sim/output/words/headline-kinds.ts';

/** A run that throws is recorded too, so that it does not cost the rest of the record. */
export async function recordCase({ file, seed, mode }: NetCase): Promise<RunRecord> {
  try {
    const cells = loadFile(file, applyStrict({ overrides: [] }, mode === 'strict'));
    const scenario = cells.at((seed - 1) % cells.length)!;
    let journal: Journal | undefined;
    const run = simulate(scenario, { seed, onJournal: (own) => void (journal = own) });
    const record = readRun(mode === 'advised' ? await advise(file, scenario, run) : run);
    return { journal: journal!.hash(), ...record };
  } catch (error) {
    return { error: String(error) };
  }
}

/** Searches as `run` does with its default options. */
function advise(file: string, scenario: Scenario, run: ScenarioRun): Promise<ScenarioRun> {
  return runFeature(
    async function* (session) {
      return addFix(yield* checkBlame(scenario, run), { file, scenario }, session);
    },
    { ...rulesHook, jobs: 1 },
  );
}

/** When the internal types change, change where these values come from, but not their names or their shape. */
function readRun({ result, judgement }: ScenarioRun): RunRecord {
  const { problems, chain, do_this: advice } = result.answer;
  const { refusals: _, ...scorecard } = result.scorecard;
  const { checked, anyOf, sometimes, otherSometimes, hazard } = judgement;
  const byKey = (read: (problem: (typeof problems)[number]) => unknown) =>
    Object.fromEntries(problems.map((problem) => [problem.key, read(problem)]));
  return {
    trace_hash: result.trace_hash,
    check: {
      verdict: result.verdict,
      failed_lines: result.failures.map(({ line }) => line),
      failed_columns: checked.flatMap(({ held, column }) => (held ? [] : (column ?? []))),
      counts: result.expectations,
      across_seeds: { anyOf, sometimes, otherSometimes, hazard },
    },
    totals: { scorecard, messages: result.messages, availability: result.availability },
    headline: { kind: nameHeadline(result.headline), gravity: result.headline.gravity },
    problems: byKey(({ kind, size, of, end, substantial, planned, follows, heirs, fails }) => ({
      kind,
      size,
      of,
      end,
      substantial,
      planned,
      follows,
      heirs,
      fails,
    })),
    order: problems.map(({ key }) => key),
    causes: byKey(({ causes, parts = [] }) => ({
      causes: causes.map(({ kind, count, faults }) => [kind, count ?? null, faults.map(({ line }) => line)]),
      parts: parts.map(({ kind, fault }) => [kind, fault?.line ?? null]),
    })),
    why: (chain?.links ?? []).filter(({ key }) => key).map(({ kind, fault }) => [kind, fault?.line ?? null]),
    advice: advice?.set ?? [],
  };
}
