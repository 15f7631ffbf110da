/** Measures the outage of single workloads. Pages import `waits.ts`, where this would add the catalog. */
import type { Workload } from '../../scenario/model.ts';
import type { ClientOutage, RunResult } from './result.ts';
import type { LongestOutage } from './measured-run.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { measureOutage, type WaitedResult, findConfirmWait, getConfirmWaitSeconds } from './waits.ts';

/** The outage of some workloads, with all their instances. That of the run is the longest of all its workloads. */
export function measureWorkloadOutage(
  result: WaitedResult & Pick<RunResult, 'duration' | 'by_workload'>,
  workloads: readonly Workload[],
): LongestOutage {
  const names = new Set([...workloads, ...workloads.flatMap(getWorkloadClients)].map(({ name }) => name));
  const isOwn = (client: string): boolean => names.has(client);
  const { blocked, with_backlog: backlog } = result.worst_clients;
  return measureOutage({
    duration: result.duration,
    worst_clients: {
      without_confirm: findOwnConfirmWait(result, names),
      without_delivery: null,
      ...(blocked && isOwn(blocked.client) && { blocked }),
      ...(backlog && isOwn(backlog.client) && { with_backlog: backlog }),
    },
    queue_waits: result.queue_waits?.filter(({ consumers, callers = [] }) =>
      [...consumers, ...callers].some(isOwn),
    ),
    standstills: result.standstills.flatMap((stall) => {
      const { clients, client_waits: waits } = stall;
      const own = clients.filter(isOwn);
      // A stall that names no client, such as a cluster that is down, is that of all.
      if (own.length === 0 && clients.length > 0) return [];
      return waits ? { ...stall, longest_wait: Math.max(...own.map((name) => waits[name]!)) } : stall;
    }),
  });
}

/** A result has the times of the longest wait only, and the lengths of the others. */
function findOwnConfirmWait(
  result: WaitedResult & Pick<RunResult, 'by_workload'>,
  names: ReadonlySet<string>,
): ClientOutage | null {
  const longest = findConfirmWait(result);
  if (longest === null || names.has(longest.client)) return longest;
  const until = [...names].reduce(
    (most, name) => Math.max(most, getConfirmWaitSeconds(result.by_workload[name])),
    0,
  );
  return { client: '', from: 0, until };
}
