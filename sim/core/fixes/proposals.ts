/** The search for a feature that compares fixes across several failures, and so checks only a longer fault here. */
import type { Rounds } from '../experiments/rounds.ts';
import type { Scenario } from '../scenario/model.ts';
import type { Edits } from './edits/edit.ts';
import { Judge } from './acceptance/judge.ts';
import { needsFix } from './measures/needs-fix.ts';
import { createReader } from './edits/reread.ts';
import { SafetyGate } from './safety/safety-gate.ts';
import { searchFix } from './search/search.ts';
import { type Steps, toRounds, Trials } from './trials/trials.ts';

/** Several failures share the patience of one user. */
const EFFORT = 0.2;

/** The fix for the run of this scenario and seed, followed by its parts, as far as they pass the gate. */
export function proposeFixes(scenario: Scenario): Rounds<readonly Edits[]> {
  return toRounds(search(scenario));
}

function* search(scenario: Scenario): Steps<readonly Edits[]> {
  const [run = null] = yield { scenarios: [scenario], change: '', events: 0 };
  if (run === null || run.result.verdict === 'unknown' || !needsFix(run.result)) return [];
  const trials = new Trials(scenario, run, createReader(scenario), null, EFFORT);
  const gate = new SafetyGate(trials);
  const judge = new Judge(trials);
  yield* judge.prepare(0);
  const { plan, completer } = yield* searchFix(judge, gate);
  const safe = plan.length === 0 ? [] : [completer.complete(plan)];
  for (const move of plan.length > 1 ? plan : []) {
    const edits = completer.complete([move]);
    if ((yield* judge.findObjection(edits)) === null && (yield* gate.examine(edits)).objection === null)
      safe.push(edits);
  }
  return safe;
}
