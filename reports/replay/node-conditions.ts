/** What is wrong with a running node. The picture shows these conditions as badges, and the time axis as spans. */
import type { ReportSpan, RunReport, StopSpan } from '../../sim/output/report-data/format/run-report.ts';
import { joinSpans } from './periods.ts';

export interface NodeCondition extends ReportSpan {
  readonly node: string;
  readonly kind: StopSpan['kind'] | `${string} alarm` | 'unreachable' | 'partitioned' | 'no quorum';
}

export function listNodeConditions(report: RunReport): readonly NodeCondition[] {
  const { nodes, alarms, stops = [], clientCuts, queueLanes, partitions } = report;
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
    ...nodes.flatMap((node) =>
      joinSpans(partitions.filter(({ partitioned }) => partitioned.includes(node))).map((span) => ({
        ...span,
        node,
        kind: 'partitioned' as const,
      })),
    ),
    ...clientCuts.map((cut) => ({ ...cut, kind: 'unreachable' as const })),
    ...nodes.flatMap((node) =>
      joinSpans(findQuorumLosses(node)).map((span) => ({ ...span, node, kind: 'no quorum' as const })),
    ),
  ];
}
