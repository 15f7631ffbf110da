/** Makes the runs of `watership test`, through that command's own plan and tally. */
import { CaseTally } from '../../sim/commands/test/case-tally.ts';
import { planChecks } from '../../sim/runner/plan.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { tryIfValid } from '../../sim/fixes/edits/change.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { ExpectationPlaces } from '../../sim/scenario/queries/expectation-place.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';
import { toReaderOptions } from '../../sim/inputs/load-options.ts';

/** The first run that does not pass; null if the check passes. */
export function findFailingRun(given: Scenario): ScenarioRun | 'refused' | null {
  const { file, text } = given.source;
  const [plan] = planChecks([{ file, scenarios: [given] }], { seed: null, seeds: null });
  const { scenario, seeds } = plan!;
  const written = tryIfValid(() => simulate(scenario));
  if (written === null) return 'refused';
  // Most failures show in the first run, which then saves the pilots.
  if (written.result.verdict !== 'passed') return written;
  const tally = new CaseTally(
    { nth: 0, plan: plan! },
    () => new ExpectationPlaces(file, text),
    toReaderOptions({}),
  );
  for (const round of tally.aim())
    for (const [nth, pilot] of round.scenarios.entries()) round.onRun(nth, simulate(pilot));
  for (const [nth, job] of [...tally.jobs()].entries()) {
    const run = nth === 0 ? written : simulate(job.scenario, { seed: job.seed });
    tally.add(job, { kind: 'ended', run });
    if (run.result.verdict !== 'passed' && (nth < seeds || tally.report().status !== 'passed')) return run;
  }
  return tally.report().status === 'passed' ? null : written;
}
