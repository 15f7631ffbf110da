/** Decides whether a scenario leaves anything to chance, apart from the timing of a cluster's reactions to a fault. */
import type { LinkProperties } from '../model-parts.ts';
import type { Scenario, Workload } from '../model.ts';
import { hasRandomArrivals, isPublisher, isSubscriber } from '../workload-roles.ts';
import { shufflesAddresses } from '../workload-clients.ts';

/** True if the seed decides what clients, links or disks do even without a fault. */
export function isRandom({ workloads, links, clientLinks, nodes }: Scenario): boolean {
  return (
    workloads.some(isRandomWorkload) ||
    [...links, ...clientLinks].some(isRandomLink) ||
    nodes.some(({ disk }) => disk.fsync.kind !== 'fixed')
  );
}

function isRandomWorkload(workload: Workload): boolean {
  const { via } = workload;
  if (via.some(({ kind }) => kind === 'service') || (via.length > 1 && shufflesAddresses(workload)))
    return true;
  if ('processingTime' in workload && workload.processingTime.kind !== 'fixed') return true;
  if (isPublisher(workload))
    return hasRandomArrivals(workload) || isUncertain(workload.transaction?.rollback ?? 0);
  if (!isSubscriber(workload)) return false;
  const { fail, retry, handlerModule } = workload;
  // Only a run can tell whether a handler module draws a number.
  return isUncertain(fail) || (retry?.jitter ?? 0) !== 0 || handlerModule !== undefined;
}

function isRandomLink({ latency, jitterUs = 0, loss = 0 }: LinkProperties): boolean {
  return latency?.kind === 'lognormal' || jitterUs > 0 || loss > 0;
}

function isUncertain(probability: number): boolean {
  return probability > 0 && probability < 1;
}
