/**
 * Ties a recording to its scenario. The hash covers the values as written, without the model's defaults, so that it
 * outlives both comments and corrections of the model.
 */
import { readSourceData } from '../../scenario/reading/source-data.ts';
import type { Scenario } from '../../scenario/model.ts';
import { hashText } from '../../kernel/digest.ts';

/** Keys that a real run ignores. The content of `definitions` counts, but not its path. */
const IGNORED: ReadonlySet<string> = new Set([
  'name',
  'description',
  'assumed',
  'seed',
  'seeds',
  'expect',
  'definitions',
]);

export function hashScenario(scenario: Scenario): string {
  const entries = Object.entries(readSourceData(scenario).data).filter(([key]) => !IGNORED.has(key));
  return hashText(JSON.stringify(Object.fromEntries(entries), (_, value: unknown) => sortKeys(value)));
}

function sortKeys(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
