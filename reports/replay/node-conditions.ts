/** What is wrong with a running node. The picture shows these conditions as badges, and the time axis as spans. */
import type { LinkCut, ReportSpan, RunReport, StopSpan } from '../../sim/core/analysis/answer/index.ts';
import { findNetworkParts } from './boxes.ts';
import { findSplits } from './splits.ts';
import { covers, joinSpans, findPeriods } from './periods.ts';

export interface NodeCondition extends ReportSpan {
  readonly node: string;
  readonly kind: StopSpan['kind'] | `${string} alarm` | 'unreachable' | 'partitioned' | 'no quorum';
}

export function listNodeConditions(report: RunReport): readonly NodeCondition[] {
  const { nodes, alarms, stops = [], clientCuts, queueLanes, endUs } = report;
  const cuts = [...report.linkCuts, ...findSplits(report)];
  // A cut between two clusters partitions neither.
  const partitioned = (report.clusters ?? [nodes]).flatMap((members) => {
    const own = cuts.filter(({ between }) => between.every((node) => members.includes(node)));
    return findPeriods(own, endUs, (us) => listPartitioned(members, own, us));
  });
  const findQuorumLosses = (node: string): readonly ReportSpan[] =>
    queueLanes.flatMap(({ majorities = [] }) =>
      majorities.filter(
        ({ members, withMajority, stopped = [] }) =>
          members.includes(node) && ![...withMajority, ...stopped].includes(node),
      ),
    );
  return [
    ...stops,
    ...alarms.map(({ fromUs, toUs, node, resource }) => ({
      fromUs,
      toUs,
      node,
      kind: `${resource} alarm` as const,
    })),
    ...partitioned.flatMap(({ fromUs, toUs, value }) =>
      value.map((node) => ({ fromUs, toUs, node, kind: 'partitioned' as const })),
    ),
    ...clientCuts.map((cut) => ({ ...cut, kind: 'unreachable' as const })),
    ...nodes.flatMap((node) =>
      joinSpans(findQuorumLosses(node)).map((span) => ({ ...span, node, kind: 'no quorum' as const })),
    ),
  ];
}

/** The largest side carries on as the cluster. In a partial partition, both ends of each broken link are affected. */
function listPartitioned(nodes: readonly string[], cuts: readonly LinkCut[], us: number): readonly string[] {
  const current = cuts.filter((cut) => covers(cut, us));
  const [largest = [], second] = findNetworkParts(nodes, current, us).toSorted((a, b) => b.length - a.length);
  if (second === undefined)
    return nodes.filter((node) => current.some(({ between }) => between.includes(node)));
  return second.length === largest.length ? nodes : nodes.filter((node) => !largest.includes(node));
}
