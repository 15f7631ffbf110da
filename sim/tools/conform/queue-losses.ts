/**
 * What each queue lost: the messages for it that were neither delivered from it nor left in it, whatever other queues
 * did with their copies. Of a client with confirms, only confirmed messages count.
 */
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import { createHostClusterLookup } from '../../scenario/declared.ts';
import { describeRole } from '../../scenario/workload-roles.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import type { Scenario } from '../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { QueueTotals, UnknownLoss } from './conformance/timelines.ts';
import type { MessageRoutes } from './message-routes.ts';
import { mayRemoveUndelivered } from './recording.ts';
import type { MessageTally, TalliedMessage } from './tally.ts';

interface QueueLosses {
  readonly totals: QueueTotals;
  /** Empty if the losses are unknown. */
  readonly lost: readonly TalliedMessage[];
}

/** Covers each queue that has a subscriber, or that a client publishes to. */
export function findQueueLosses(
  scenario: Scenario,
  routes: MessageRoutes,
  tally: MessageTally,
  isQueueDown: boolean,
): readonly QueueLosses[] {
  const settings = new ScenarioQueueSettings(scenario);
  const messages = tally.listMessages();
  const senders = routes.areFixed ? [...routes.senders.values()] : [];
  const queues = new Set([
    ...listSubscribers(scenario).keys(),
    ...senders.flatMap(({ turns }) => turns.flat()),
  ]);
  return [...queues].map((queue) => {
    const isFor = (message: TalliedMessage): boolean => routes.listTargets(message).includes(queue);
    const isFound = ({ copies, drainedFrom }: TalliedMessage): boolean =>
      copies.has(queue) || drainedFrom.includes(queue);
    const missing = messages.filter(
      (message) =>
        isFor(message) &&
        !isFound(message) &&
        !message.isReturned &&
        (message.confirmedUs !== null || !routes.senders.get(message.publisher)!.isConfirming),
    );
    const findDoubt = (): UnknownLoss | null => {
      if (!routes.areFixed || routes.indirectTargets.has(queue) || !messages.filter(isFound).every(isFor))
        return 'routes';
      if (settings.getType(queue) === 'stream') return 'unread';
      if (missing.length === 0) return null;
      if (!scenario.drain) return 'unread';
      if (isQueueDown) return 'queue_down';
      return findRemoval(scenario, routes, queue);
    };
    const unknown = findDoubt();
    const received = messages.filter(({ copies }) => copies.has(queue)).length;
    if (unknown !== null) return { totals: { queue, received, unknown }, lost: [] };
    const confirmed = missing.filter(({ confirmedUs }) => confirmedUs !== null);
    return {
      totals: { queue, received, lost: missing.length, confirmed_lost: confirmed.length },
      lost: missing,
    };
  });
}

/** The workloads that consume from each queue. */
export function listSubscribers(scenario: Scenario): ReadonlyMap<string, ReadonlySet<string>> {
  const subscribers = new Map<string, Set<string>>();
  const findCluster = createHostClusterLookup(scenario);
  for (const { spec } of scenario.workloads.flatMap(getWorkloadClients)) {
    const cluster = findCluster(spec.via[0]!.name);
    for (const queue of describeRole(spec).consumes) {
      const key = toQueueKey(cluster, formatDisplayName(spec.vhost ?? DEFAULT_VHOST, queue));
      getOrInsert(subscribers, key, () => new Set()).add(spec.name);
    }
  }
  return subscribers;
}

/** Whether the scenario itself can keep a message from this queue's consumers. */
function findRemoval(scenario: Scenario, routes: MessageRoutes, queue: string): UnknownLoss | null {
  const queues = scenario.topology.queues.filter(
    ({ vhost, name }) => formatDisplayName(vhost, name) === queue,
  );
  const names = listSubscribers(scenario).get(queue);
  const isBoundByClient = scenario.workloads.some(
    (workload) => names?.has(workload.name) && 'bind' in workload,
  );
  if (queues.length === 0 || queues[0]!.autoDelete || isBoundByClient) return 'temporary';
  const workloads = [...routes.senders.values()]
    .filter(({ turns }) => turns.flat().includes(queue))
    .map(({ spec }) => spec);
  return mayRemoveUndelivered({ ...scenario, topology: { ...scenario.topology, queues }, workloads })
    ? 'removed'
    : null;
}
