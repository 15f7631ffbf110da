/** Runs one scenario, written like a user's file, and returns its result. The tests of the scenario language use it. */
import { readFileSync } from 'node:fs';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { type DataMap, toMap } from '../../sim/scenario/text/document.ts';
import { inspectText, loadText, simulate } from '../simulation.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

/** The run of a text with a single scenario. Each tests one behaviour, so only its written expectations count. */
export function runText(text: string): ScenarioRun {
  const [scenario] = loadText('language.yaml', `name: language\n${text}`);
  if (scenario === undefined) throw new Error('a text without a scenario');
  return simulate(checkOnlyWritten(scenario), { seed: scenario.seed });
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

/** The warnings of validation for a text, each with its line, message and hint. */
export function listWarnings(text: string): readonly string[] {
  const { warnings = [] } = loadText('language.yaml', `name: language\n${text}`)[0]!;
  return warnings.map(({ line, message, hint }) => [line, message, hint ?? []].flat().join(': '));
}

/** A scenario as data, without its expectations. `example` is the name of a bundled one, or a text. */
export function readExample(example: string): DataMap {
  const text = example.includes('\n')
    ? `name: example\n${example}`
    : readFileSync(`scenarios/${example}.yaml`, 'utf8');
  const { written, problems } = inspectText('example.yaml', text);
  if (problems.length > 0) throw new ScenarioError(problems);
  const { expect: _expect, matrix: _matrix, ...data } = toMap(written()[0]);
  return data;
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

/** The scenario as with `other_damage: any`, unless it is strict. */
export function checkOnlyWritten(scenario: Scenario): Scenario {
  const { expect } = scenario;
  return expect?.otherDamage === 'fails'
    ? { ...scenario, expect: { ...expect, otherDamage: 'any' } }
    : scenario;
}
