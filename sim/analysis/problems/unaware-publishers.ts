/** Finds the publishers that cannot notice when a message is lost. */
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import type { Workload } from '../../scenario/workload-model.ts';
import { isFireAndForget } from '../../scenario/workload-roles.ts';

/** The names of all clients that cannot detect a loss. */
export function findUnawarePublishers(workloads: readonly Workload[]): ReadonlySet<string> {
  return new Set(
    workloads.filter(isFireAndForget).flatMap((each) => getWorkloadClients(each).map(({ name }) => name)),
  );
}
