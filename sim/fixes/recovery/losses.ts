/** Measures what a recovery plan gives up, by comparing what the cluster holds before it and after it. */
import type { ClusterInventory } from '../../world/records/inventory.ts';
import type { DiscardedDefinition } from '../../analysis/result/recovery.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { ClientCopies } from './client-copies.ts';
import type { EndState, ReplicaGap } from './end-state.ts';

export interface PlanLosses {
  /** How many more messages are lost or dropped than in the run as written. */
  readonly lost: number;
  /** The queues that they were in. */
  readonly losingQueues: readonly string[];
  readonly discarded: readonly DiscardedDefinition[];
  readonly replicaGaps: readonly ReplicaGap[];
}

type HeldState = Pick<EndState, 'result' | 'inventory'>;

export function measureLosses(before: HeldState, after: HeldState, clients: ClientCopies): PlanLosses {
  const goneBefore = countGone(before.result, clients);
  const losses = [...countGone(after.result, clients)]
    .map(([queue, jobs]) => ({ queue, jobs: jobs - (goneBefore.get(queue) ?? 0) }))
    .filter(({ jobs }) => jobs > 0);
  const kept = new Set(after.inventory.definitions.flatMap(({ id, kind, name }) => [id, `${kind} ${name}`]));
  return {
    lost: losses.reduce((sum, { jobs }) => sum + jobs, 0),
    losingQueues: losses.flatMap(({ queue }) => queue || []),
    discarded: before.inventory.definitions
      .filter(({ id }) => !kept.has(id))
      .map(({ kind, name }) => ({ kind, name, has_other_version: kept.has(`${kind} ${name}`) })),
    replicaGaps: listReplicaGaps(before.inventory, after.inventory),
  };
}

/** Lists the queues with too few replicas. A member that was removed on purpose before the plan does not count. */
function listReplicaGaps(before: ClusterInventory, after: ClusterInventory): readonly ReplicaGap[] {
  const formerMembers = new Map(
    before.queues.map(({ key, seen }) => [key, seen.type === 'classic' ? [] : seen.members]),
  );
  return after.queues
    .map((queue): ReplicaGap => {
      const { key, seen, group, mirrorsWanted } = queue;
      if (seen.type === 'classic') {
        const nodes = seen.mirrors.filter((node) => !seen.synchronised_mirrors.includes(node));
        const replicas =
          seen.state === 'running' || seen.state === 'syncing' ? seen.synchronised_mirrors.length + 1 : 0;
        return { queue, nodes, replicas, wanted: mirrorsWanted + 1 };
      }
      const former = group.filter(
        (node) => after.erasedNodes.includes(node) || (formerMembers.get(key) ?? group).includes(node),
      );
      const wanted = [...new Set([...seen.members, ...former])].slice(0, group.length);
      const nodes = wanted.filter((node) => !seen.online.includes(node));
      return { queue, nodes, replicas: seen.online.length, wanted: wanted.length };
    })
    .filter(({ replicas, wanted }) => replicas < wanted);
}

/**
 * Counts lost and dropped jobs by queue, because the scorecard counts a message only once, however many queues lose it.
 * Messages that handlers reject or discard are left out, because the plan does not cause that.
 */
function countGone({ work }: AnalysedResult, { probed }: ClientCopies): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { state, reason, queue, jobs, publishers } of work.groups) {
    const isOfProbes = publishers.length > 0 && publishers.every((name) => probed.has(name));
    if (state === 'gone' && reason !== 'rejected' && reason !== 'discarded' && !isOfProbes)
      counts.set(queue, (counts.get(queue) ?? 0) + jobs);
  }
  return counts;
}
