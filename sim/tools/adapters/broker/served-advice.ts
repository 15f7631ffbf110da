/** The advice after a served run, which cannot be repeated: real clients and steps by hand are not in its scenario. */
import { addRemedies } from '../../../commands/with-remedies.ts';
import { simulate } from '../../../runner/simulate.ts';
import { reread } from '../../../fixes/edits/reread.ts';
import { suggestUntested } from '../../../fixes/advice/suggest-untested.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import type { Advice } from '../../../analysis/result/answer.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';
import { compareSummaries } from '../../../analysis/result/problem-summary.ts';
import { describeSuggestion } from '../../../output/advice/untested.ts';

/** Largest scenario that is simulated again for its advice. */
const EVENTS_MAX = 1_000_000;

/**
 * If the scenario's own workloads and faults lead to the same failure, the advice is the tested one that `run` gives.
 * Otherwise it is a change of the setting that the causal chain names, marked as not tested.
 */
export function findServedAdvice(scenario: Scenario, served: ScenarioRun): Advice | null {
  const { answer, headline } = served.result;
  if (headline.gravity === 'good') return answer.do_this;
  return (
    tryIfValid(() => findTestedAdvice(scenario, served)) ??
    answer.do_this ??
    describeSuggestion(suggestUntested(scenario, served), served.result)
  );
}

function findTestedAdvice(scenario: Scenario, { result: served }: ScenarioRun): Advice | null {
  if (scenario.workloads.length === 0) return null;
  const alone = reread(scenario, []);
  const events = Math.min(alone.limits.events, EVENTS_MAX);
  const run = simulate({ ...alone, limits: { ...alone.limits, events } }, { seed: served.seed });
  const { headline, diagnosis } = run.result;
  if (
    compareSummaries(headline.problem, served.headline.problem) !== 0 ||
    diagnosis.hazard !== served.diagnosis.hazard
  )
    return null;
  const advice = addRemedies(alone, run, { check: null }).result.answer.do_this;
  if (advice?.set === undefined) return advice;
  return {
    ...advice,
    price: `${advice.price} The tests used only the workloads and faults of the scenario.`.trimStart(),
  };
}
