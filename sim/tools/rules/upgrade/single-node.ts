/** A single node has no peer to replicate to or to fail over to, so advice for clusters does not apply to it. */
import type { Scenario } from '../../../scenario/model.ts';

/** True if no node of the scenario has a peer in its cluster. */
export function isSingleNode({ nodes, statefulSet }: Scenario): boolean {
  if (statefulSet !== undefined) return statefulSet.replicas === 1;
  return new Set(nodes.map(({ cluster }) => cluster)).size === nodes.length;
}
