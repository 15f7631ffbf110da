/**
 * Finds when a step with `staging` paused consumers so that a fault meets messages. That pause does not count as a
 * wait.
 */
import { isStaging } from '../../../scenario/chaos/clients.ts';
import type { ChaosRow, Workload } from '../../../scenario/model.ts';
import { computeLongestWorkUs } from '../../../scenario/workload-roles.ts';
import { SHORT_WAIT_US } from '../messages/accounts.ts';

/** When a wait of these consumers begins, if not at `fromUs`. One that was under way before the pause stays whole. */
export function skipStaging(
  chaos: readonly ChaosRow[],
  consumers: readonly Workload[],
  fromUs: number,
): number {
  return chaos.reduce((sinceUs, { action, when, forUs }) => {
    if (!isStaging(action) || when.kind !== 'at' || forUs === null) return sinceUs;
    const isPaused = (consumer: Workload): boolean =>
      action.workloads.includes(consumer.name) &&
      when.atUs - sinceUs < SHORT_WAIT_US + computeLongestWorkUs(consumer);
    return consumers.some(isPaused) ? Math.max(sinceUs, when.atUs + forUs) : sinceUs;
  }, fromUs);
}
