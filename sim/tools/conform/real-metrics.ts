/**
 * Measures the compared metrics from what clients saw. A metric that they cannot know is left out, never guessed. Given
 * the clients of a simulated run, it arrives at the metrics of that run's result.
 */
import { LONG_WAIT_US } from '../../analysis/facts/messages/accounts.ts';
import type { QueueAtEnd } from '../../analysis/result/result.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { isPublisher, isSubscriber } from '../../scenario/workload-roles.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { ComparedMetrics } from './conformance/match.ts';
import { isServing } from './conformance/outcome.ts';
import { MessageRoutes } from './message-routes.ts';
import { listConsumedQueues, measureWaits } from './real-waits.ts';
import { showsOutcome } from './recording.ts';
import { isSeen, type MessageTally } from './tally.ts';

type QueueViews = Readonly<Record<string, Pick<QueueAtEnd, 'state'>>>;

/**
 * `ending` is the result of `measureEnding`, and `endUs` the time at which the workloads ended. `finalViews` has each
 * running node's view of the queues.
 */
export function measureRealRun(
  scenario: Scenario,
  tally: MessageTally,
  ending: ComparedMetrics,
  endUs: number,
  finalViews: readonly QueueViews[] = [],
): ComparedMetrics {
  const counts = tally.summarise();
  const get = (name: string): number => counts[name]!;
  const hasConfirms = scenario.workloads.some((workload) => isPublisher(workload) && workload.confirms);
  const isPlain = hasPlainWorkloads(scenario, tally);
  const waits = isPlain ? measureWaits(scenario, tally, endUs) : {};
  // What a queue holds that is down, or is not drained, is unknown. So is whether its consumers wait for anything.
  const showsQueues = scenario.drain && ending.queue_down === 0;
  const { outage, longest_without_delivery: withoutDelivery, ...waitsOfPublishers } = waits;
  // The outage is only compared if every node serves every queue at the end. A simulated result counts the time for
  // which a queue is down on one side of a split-brain, or gone, and real clients cannot see when that began.
  const showsOutage = showsQueues && finalViews.every((view) => servesEveryQueue(scenario, view));
  return {
    ...(isPlain && showsQueues && showsOutcome(scenario) && countFates(scenario, tally, endUs)),
    ...(showsOutage && outage !== undefined && { outage }),
    ...waitsOfPublishers,
    ...(showsQueues && withoutDelivery !== undefined && { longest_without_delivery: withoutDelivery }),
    ...ending,
    ...(showsOutcome(scenario) && {
      confirmed_lost: get('confirmed_lost'),
      unconfirmed_lost: get('unconfirmed_lost'),
    }),
    duplicated: get('duplicated'),
    ...(scenario.drain && { drained: get('drained_deliveries') }),
    skipped_while_disconnected: get('skipped_while_disconnected'),
    republished: get('publishes') - get('published'),
    ...(hasConfirms && { never_confirmed: get('published') - get('confirmed') }),
  };
}

/** A queue that its consumer declares may have ended with that consumer, so only the others have to exist. */
function servesEveryQueue({ workloads }: Scenario, view: QueueViews): boolean {
  const needed = workloads
    .filter(isSubscriber)
    .filter(({ declare }) => !declare)
    .flatMap(getWorkloadQueues);
  return needed.every((name) => name in view) && Object.values(view).every(({ state }) => isServing(state));
}

/** True if there are only publishers, and consumers of queues whose names are known. */
function hasPlainWorkloads({ workloads }: Scenario, tally: MessageTally): boolean {
  const named = new Set(workloads.filter(isSubscriber).flatMap(getWorkloadQueues));
  return (
    workloads.every(({ kind }) => kind === 'publish' || kind === 'consume') &&
    [...tally.byQueue()].every(([queue, { delivered }]) => delivered === 0 || named.has(queue))
  );
}

/** The counts of the scorecard. They are known if each message is for one queue, and a delivery completes it. */
function countFates(scenario: Scenario, tally: MessageTally, endUs: number): ComparedMetrics {
  const { workloads, topology } = scenario;
  const messages = tally.listMessages();
  const mayFail = workloads
    .filter(isSubscriber)
    .some(({ fail, failFirst = 0, poison = 0 }) => fail + failFirst + poison > 0);
  const hasStream = topology.queues.some((queue) => queue.arguments['x-queue-type'] === 'stream');
  const isFannedOut = messages.some(
    ({ copies, drainedFrom }) => new Set([...copies.keys(), ...drainedFrom]).size > 1,
  );
  if (mayFail || hasStream || isFannedOut || new MessageRoutes(scenario).hasFanOut) return {};

  const confirming = new Set(
    workloads
      .filter((workload) => isPublisher(workload) && workload.confirms)
      .flatMap(getWorkloadClients)
      .map(({ name }) => name),
  );
  const missing = messages.filter((message) => !isSeen(message));
  const accepted = missing.filter(
    ({ isNacked, isReturned, confirmedUs }) => !isReturned && (!isNacked || confirmedUs !== null),
  );
  const lost = accepted.filter(
    ({ confirmedUs, publisher }) => confirmedUs !== null || !confirming.has(publisher),
  );
  const queues = listConsumedQueues(workloads, tally, endUs);
  const unconsumed = messages.filter(
    ({ drainedFrom }) => drainedFrom.length > 0 && queues.every(({ name }) => !drainedFrom.includes(name)),
  );
  // Only a longer run would show whether a backlog that is still being consumed ever drains.
  const showsStuck = queues.every(({ left, unservedUs }) => left === 0 || unservedUs >= LONG_WAIT_US);
  return {
    lost: lost.length,
    unconfirmed: accepted.length - lost.length,
    ...(showsStuck && { stuck: queues.reduce((sum, { left }) => sum + left, 0) }),
    parked: queues.length === 0 ? 0 : unconsumed.length,
    refused: missing.length - accepted.length + tally.countUnsent(),
    duplicates: tally.summarise()['duplicated'],
  };
}
