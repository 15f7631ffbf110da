/** Checks a StatefulSet and builds it. */
import type { StatefulSet } from '../../kubernetes/stateful-set.ts';
import { resolveStatefulSet } from '../kubernetes/written-set.ts';
import type { Written } from '../schema/scenario.ts';
import type { Checker } from '../checks/checker.ts';
import { findWrittenSet } from './written-nodes.ts';

export function buildStatefulSet(checker: Checker, written: Written): StatefulSet | undefined {
  const set = findWrittenSet(written);
  if (set === undefined) return undefined;
  const at = checker.in('nodes');
  if (set.operator !== undefined && set.chart !== undefined)
    at.in('chart').key.problem('"operator" and "chart" cannot be used together');
  const hint = Number(written.config['cluster_formation.target_cluster_size_hint']);
  return resolveStatefulSet(set, Number.isInteger(hint) ? hint : null, at.line);
}
