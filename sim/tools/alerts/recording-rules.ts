/** Follows a rule to the recording rules that it reads. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { listSelectors } from './promql.ts';
import type { PrometheusRule } from './rule-file.ts';

/** Returns a function that lists a rule and all recording rules behind it, the rule itself first. */
export function createDependencyLookup(
  rules: readonly PrometheusRule[],
): (rule: PrometheusRule) => readonly PrometheusRule[] {
  const records = groupBy(
    rules.filter(({ kind }) => kind === 'record'),
    ({ name }) => name,
  );
  return (rule) => {
    const found = new Set([rule]);
    // A set also iterates over what is added on the way.
    for (const { expression } of found)
      for (const { name } of listSelectors(expression))
        for (const record of records.get(name ?? '') ?? []) found.add(record);
    return [...found];
  };
}
