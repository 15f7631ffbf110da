/** Predicts from the file which limits a run will reach, so that nobody has to wait for the run to learn it. */
import type { Scenario } from '../scenario/model.ts';
import { computePlannedEndUs, countPlannedMessages } from '../scenario/queries/planned-size.ts';
import { findScenarioObstacle } from './run/fast-forward/obstacles.ts';

export type PredictedLimit =
  | { readonly kind: 'messages'; readonly messages: number; readonly mayFastForward: boolean }
  | { readonly kind: 'virtual_time'; readonly endUs: number };

export function predictLimits(scenario: Scenario): readonly PredictedLimit[] {
  const { limits } = scenario;
  const messages = countPlannedMessages(scenario);
  const endUs = computePlannedEndUs(scenario);
  const ahead: PredictedLimit[] = [];
  // The limit counts only messages that are simulated one by one.
  if (messages > limits.messages && !isFastForwarded(scenario))
    ahead.push({ kind: 'messages', messages, mayFastForward: mayFastForward(scenario) });
  if (endUs >= limits.virtualTimeUs) ahead.push({ kind: 'virtual_time', endUs });
  return ahead;
}

/** False if the file alone rules out that steady traffic is computed in bulk. */
export function mayFastForward(scenario: Scenario): boolean {
  return findScenarioObstacle(scenario) === null;
}

export function isFastForwarded(scenario: Scenario): boolean {
  return scenario.fastForward === true && mayFastForward(scenario);
}
