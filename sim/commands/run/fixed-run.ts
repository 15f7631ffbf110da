/** The runs with the recovery and with the advised change, which a report draws below the run as written. */
import type { SeededRunOptions } from '../../runner/engine-types.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import type { Scenario } from '../../scenario/model.ts';
import { applyAdvice } from './apply-advice.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

/** Repeating a larger run would delay the report by more than a few seconds. */
const EVENTS_MAX = 2_000_000;

/** Adds `reportRecovered` and `reportFixed` to a run that has a report. Nothing runs until they are called. */
export function offerFixedRun(
  scenario: Scenario,
  run: ScenarioRun,
  simulate: (scenario: Scenario, options: SeededRunOptions) => ScenarioRun,
): ScenarioRun {
  const { seed, answer, fast_forward: fastForward } = run.result;
  const { set: fix = [], kind, first_step: plan } = answer.do_this ?? {};
  if (run.report === null || (fix.length === 0 && plan === undefined)) return run;
  const offer =
    (set: readonly string[]): NonNullable<ScenarioRun['reportFixed']> =>
    (onProgress) => {
      if (run.events > EVENTS_MAX) return 'too_large';
      const options = {
        seed,
        forReport: true,
        isSketch: true,
        isChanged: true,
        ...(fastForward !== undefined && { fastForward: true }),
        ...(onProgress && { onProgress }),
      };
      // The search may have tested the change on a few representative queues only.
      return tryIfValid(() => simulate(applyAdvice(scenario, set), options).report!('')) ?? 'invalid';
    };
  return {
    ...run,
    ...(plan && { reportRecovered: offer(plan.set) }),
    ...(fix.length > 0 && kind !== 'repair' && { reportFixed: offer(fix) }),
  };
}
