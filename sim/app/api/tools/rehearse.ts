import type { ScenarioRun } from '../../../core/engine/scenario-run.ts';
import type { Scenario } from '../../../core/scenario/model.ts';
import {
  type RehearsalCluster,
  rehearse as serveCluster,
  type RehearseOptions,
} from '../../../tools/live/serve/rehearse.ts';
import { toLibraryRun } from '../library-run.ts';

/**
 * Runs a cluster while `application` runs, and returns what became of the application's messages. `scenario` is a
 * file, or a scenario from `loadScenario`. Throws ScenarioError, and errors of `application`.
 */
export async function rehearse(
  scenario: string | Scenario,
  application: (cluster: RehearsalCluster) => Promise<void> | void,
  options: RehearseOptions = {},
): Promise<ScenarioRun> {
  return toLibraryRun(await serveCluster(scenario, application, options));
}
