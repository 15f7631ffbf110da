/** The periods of a finished run as plain data. */
import { deriveSpans, type Span } from '../../../analysis/facts/cluster/spans.ts';
import { findSide, listNodeStates, listReplicaStates } from '../../../analysis/facts/cluster/states.ts';
import type { History } from '../../../analysis/facts/cluster/history.ts';
import type { QueueHistory } from '../../../analysis/facts/cluster/queue-history.ts';

/** Something that lasted. What still lasts at the end of the run ends with it. */
export type RunPeriod = { readonly fromUs: number; readonly untilUs: number } & PeriodDetails;

type PeriodDetails =
  /** The phases are workload, settle, drain and end. */
  | { readonly kind: 'phase' | 'fault'; readonly label: string }
  | { readonly kind: 'node_state'; readonly node: string; readonly state: string; readonly why: string }
  /** While several nodes lead the queue, `leaderFor` has the nodes that take this one for the leader. */
  | {
      readonly kind: 'leader';
      readonly node: string;
      readonly queue: string;
      readonly leaderFor: readonly string[] | null;
    }
  /** A stale leader has been replaced, but still runs. */
  | { readonly kind: 'stale_leader' | 'synchronisation'; readonly node: string; readonly queue: string }
  | { readonly kind: 'alarm'; readonly node: string; readonly resource: string };

/** Lists phases, faults, the states of each node, the leaders and synchronisations of each queue, and alarms. */
export function listPeriods(history: History, nodes: readonly string[], endUs: number): readonly RunPeriod[] {
  const { phases, steps, queues, alarms } = history;
  const periods: RunPeriod[] = [];
  const add = ({ fromUs, untilUs }: Span, details: PeriodDetails): void =>
    void periods.push({ ...details, fromUs, untilUs: Math.min(untilUs, endUs) });
  for (const phase of phases.all) add(phase, { kind: 'phase', label: phase.name });
  for (const step of steps.all) add(step, { kind: 'fault', label: step.label });
  for (const node of nodes) for (const period of listNodePeriods(history, node)) add(period, period);
  for (const queue of queues.all) {
    for (const period of listLeaderPeriods(history, queue)) add(period, period);
    for (const span of queue.synchronisations.all)
      add(span, { kind: 'synchronisation', node: span.node, queue: queue.name });
  }
  for (const alarm of alarms.all) add(alarm, { kind: 'alarm', node: alarm.node, resource: alarm.resource });
  return periods;
}

function listNodePeriods(history: History, node: string): readonly RunPeriod[] {
  return listNodeStates(history, node).map((period) => ({ ...period, kind: 'node_state', node }));
}

function listLeaderPeriods(history: History, queue: QueueHistory): readonly RunPeriod[] {
  const states = listReplicaStates(history, queue);
  const nodes = new Set(states.flatMap(({ replicas }) => replicas.map(({ node }) => node)));
  return [...nodes]
    .flatMap((node) =>
      deriveSpans({ states }, (now): PeriodDetails | null => {
        const replicas = now.states[0]?.replicas ?? [];
        const role = replicas.find((each) => each.node === node)?.role;
        if (role === undefined || role === 'follower') return null;
        return role === 'leader'
          ? { kind: 'leader', node, queue: queue.name, leaderFor: findSide(replicas, node) }
          : { kind: 'stale_leader', node, queue: queue.name };
      }),
    )
    .toSorted((a, b) => a.fromUs - b.fromUs);
}
