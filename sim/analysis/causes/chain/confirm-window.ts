/**
 * Explains unsent messages by a small confirm window: a publisher that waits for confirms can only send one window of
 * messages per round trip. No record shows this limit.
 */
import type { Workload } from '../../../scenario/model.ts';
import { listClientNames } from '../../facts/messages/availability.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import type { JobGroup } from '../../result/work.ts';
import type { Explanation } from '../evidence/explanation.ts';
import { createConclusion } from './conclusions.ts';
import { conclude } from '../evidence/chain-finding.ts';

/** The median time that the confirms of a publisher took, in seconds, if it got any. */
export type ConfirmLatencyLookup = (publisher: string) => number | null | undefined;

/** Explains unsent messages by a publisher whose confirm window is too small for its rate. Null if there is none. */
export function explainConfirmWindow(
  { publishers }: JobGroup,
  workloads: readonly Workload[],
  findConfirmSeconds: ConfirmLatencyLookup,
): Explanation | null {
  for (const workload of workloads.filter(isPublisher).filter(({ name }) => publishers.includes(name))) {
    const { name, maxInFlight, ratePerSecond, startUs } = workload;
    const seconds = listClientNames(workload).reduce(
      (most, client) => Math.max(most, findConfirmSeconds(client) ?? 0),
      0,
    );
    if (!seconds || maxInFlight === null || ratePerSecond === null || maxInFlight / seconds >= ratePerSecond)
      continue;

    return createConclusion({
      kind: 'confirm_window',
      timeUs: startUs,
      finding: conclude('confirmWindow', name, maxInFlight, seconds, ratePerSecond),
      actor: name,
      written: [{ scope: 'workload', subject: name, key: 'max_in_flight', value: '' }],
    });
  }
  return null;
}
