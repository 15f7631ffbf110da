import type { Scenario } from '../../../scenario/model.ts';
import {
  type RehearsalCluster,
  rehearse as serveCluster,
  type RehearseOptions,
} from '../../../tools/serve/rehearse.ts';
import { type LibraryRun, toLibraryRun } from '../library-run.ts';
import type { RunWithHistory } from '../../../output/scenario-run.ts';

/**
 * Runs a cluster while `application` runs, and returns what became of the application's messages. `scenario` is a
 * file, or a scenario from `loadScenario`. Throws ScenarioError, and errors of `application`.
 */
export async function rehearse(
  scenario: string | Scenario,
  application: (cluster: RehearsalCluster) => Promise<void> | void,
  options: RehearseOptions = {},
): Promise<LibraryRun> {
  // A served cluster runs in this process, so its run still has the table of outcomes.
  const run = (await serveCluster(scenario, application, options)) as RunWithHistory;
  return toLibraryRun(run, run.outcomes);
}
