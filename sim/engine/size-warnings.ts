/** Warns about scenarios that will reach a limit, so that nobody has to wait for the run to learn it. */
import type { Scenario } from '../scenario/model.ts';
import { computePlannedEndUs, countPlannedMessages } from '../scenario/queries/planned-size.ts';
import type { Warning } from '../scenario/problem.ts';
import { formatNumber, formatSeconds } from '../text/phrases.ts';
import { findScenarioObstacle } from './run/fast-forward/obstacles.ts';

/** Each warning once for all cells of a file's matrix. */
export function listLimitWarnings(scenarios: readonly Scenario[]): readonly Warning[] {
  const warnings = scenarios.flatMap((scenario) => {
    const { file, text } = scenario.source;
    const lines = text.split(/\r?\n/);
    const at = ['limits:', 'workloads:'].map((key) => lines.findIndex((line) => line.startsWith(key)));
    const index = at.find((each) => each !== -1) ?? 0;
    return predictLimits(scenario).map((each) => ({
      file,
      line: index + 1,
      column: 1,
      excerpt: lines[index]!,
      ...each,
    }));
  });
  return [...new Map(warnings.map((warning) => [`${warning.file} ${warning.message}`, warning])).values()];
}

/** False if the file alone rules out that steady traffic is computed in bulk. */
export function mayFastForward(scenario: Scenario): boolean {
  return findScenarioObstacle(scenario) === null;
}

export function isFastForwarded(scenario: Scenario): boolean {
  return scenario.fastForward === true && mayFastForward(scenario);
}

function predictLimits(scenario: Scenario): readonly { readonly message: string; readonly hint: string }[] {
  const { limits } = scenario;
  const messages = countPlannedMessages(scenario);
  const endUs = computePlannedEndUs(scenario);
  const stops = 'so the run will stop early without a verdict';
  const ahead = [];
  // The limit counts only messages that are simulated one by one.
  if (messages > limits.messages && !isFastForwarded(scenario))
    ahead.push({
      message: `the workloads publish about ${formatNumber(messages)} messages but limits.messages is ${formatNumber(limits.messages)}, ${stops}`,
      hint: `${mayFastForward(scenario) ? 'use --fast-forward, ' : ''}raise limits.messages, or shorten the run`,
    });
  if (endUs >= limits.virtualTimeUs)
    ahead.push({
      message: `the scenario lasts ${formatSeconds(endUs / 1_000_000)} but limits.virtual_time is ${formatSeconds(limits.virtualTimeUs / 1_000_000)}, ${stops}`,
      hint: 'raise limits.virtual_time, or shorten the run',
    });
  return ahead;
}
