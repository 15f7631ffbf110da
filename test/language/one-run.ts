/** Runs one scenario, written like a user's file, and returns its result. The tests of the scenario language use it. */
import { simulate } from '../../sim/core/engine/simulate.ts';
import type { ScenarioRun } from '../../sim/core/experiments/engine-types.ts';
import type { RunResult } from '../../sim/core/analysis/result/result.ts';
import { loadText } from '../../sim/core/scenario/load.ts';
import { ScenarioError } from '../../sim/core/scenario/problem.ts';

/** The run of a text with a single scenario. */
export function runText(text: string): ScenarioRun {
  const [scenario] = loadText('language.yaml', `name: language\n${text}`);
  if (scenario === undefined) throw new Error('a text without a scenario');
  return simulate(scenario, { seed: scenario.seed });
}

export function simulateResult(text: string): RunResult {
  return runText(text).result;
}

/** The errors that loading reports for a text, each with its line and message. */
export function complaintsAbout(text: string): readonly string[] {
  try {
    loadText('language.yaml', `name: language\n${text}`);
    return [];
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.problems.map(({ line, message }) => `${line}: ${message}`);
  }
}

type Event = RunResult['timeline'][number];
type Fields = Readonly<Record<string, unknown>>;

/** The events of the timeline with this name and these fields. */
export function selectEvents(result: RunResult, event: string, fields: Fields = {}): readonly Event[] {
  return result.timeline.filter(
    (each) => each.event === event && Object.entries(fields).every(([field, value]) => each[field] === value),
  );
}

/** The times of these events, in seconds. */
export function listTimes(result: RunResult, event: string, fields: Fields = {}): readonly number[] {
  return selectEvents(result, event, fields).map(({ time }) => time);
}

export const threeNodes = 'nodes: [rabbit1, rabbit2, rabbit3]\nnet_ticktime: 8s\nqueues: [{ name: q }]\n';
