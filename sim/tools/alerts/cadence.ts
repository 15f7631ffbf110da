/**
 * Applies `interval` and `query_offset` of rule groups. promtool evaluates every rule at every step and ignores both,
 * so the times of such alerts are derived from the steps at which their conditions were true.
 */
import { list } from '../../text/phrases.ts';
import { parseSeconds } from './durations.ts';
import { type Cadence, STEP_S } from './firing.ts';
import { createDependencyLookup } from './recording-rules.ts';
import type { PrometheusRule } from './rule-file.ts';

/** The cadence of each alert, in order; null for an alert that is evaluated at every step without an offset. */
export function listCadences(rules: readonly PrometheusRule[]): readonly (Cadence | null)[] {
  const behind = createDependencyLookup(rules);
  return rules
    .filter(({ kind }) => kind === 'alert')
    .map((alert) => {
      // An alert is as slow as the slowest recording rule that it reads.
      const groups = behind(alert).map(({ group }) => group);
      const refreshS = Math.max(STEP_S, ...groups.map(({ interval }) => parseSeconds(interval)));
      const offsetS = Math.max(...groups.map(({ queryOffset }) => parseSeconds(queryOffset)));
      if (refreshS === STEP_S && offsetS === 0) return null;
      return {
        intervalS: Math.max(STEP_S, parseSeconds(alert.group.interval)),
        refreshS,
        offsetS,
        forS: parseSeconds(alert.for),
        keepFiringS: parseSeconds(alert.keepFiringFor),
      };
    });
}

/** Says that times are for the worst case, if a group is evaluated less often than nodes are scraped. */
export function listIntervalCaveats(rules: readonly PrometheusRule[]): readonly string[] {
  const slow = rules.flatMap(({ group: { interval } }) =>
    parseSeconds(interval) > STEP_S ? [interval!] : [],
  );
  if (slow.length === 0) return [];
  return [
    `Groups with an interval of ${list([...new Set(slow)])} are assumed to be evaluated just before each failure, which is the worst case.`,
  ];
}
