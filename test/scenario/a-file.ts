/** Helpers for tests of the scenario language: a small valid file to extend, and functions that load a text. */
import type { Scenario } from '../../sim/scenario/model.ts';
import { ScenarioError, type Problem } from '../../sim/scenario/problem.ts';
import { loadText, type TextLoadOptions } from '../simulation.ts';

/** A file with three nodes and a queue `q`. Tests add their own lines below. */
export const base = `name: test
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: q, durable: true, declare_on: rabbit2 }
`;

/** The single scenario of a valid text. */
export function loaded(text: string, options: TextLoadOptions = {}): Scenario {
  const [scenario] = loadText('test.yaml', text, options);
  if (!scenario) throw new Error('a text without a scenario');
  return scenario;
}

/** The errors of an invalid text. */
export function problems(text: string, options: TextLoadOptions = {}): readonly Problem[] {
  try {
    loadText('test.yaml', text, options);
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems;
    throw error;
  }
  throw new Error('this text loads');
}

/** Each problem as `line:column message | hint`. */
export function reported(text: string, options: TextLoadOptions = {}): readonly string[] {
  return problems(text, options).map(
    ({ line, column, message, hint }) =>
      `${line}:${column} ${message}${hint === undefined ? '' : ` | ${hint}`}`,
  );
}
