/**
 * Dates the messages of a run by what its clients saw. A real cluster does not show when it discards a message, so
 * simulated runs are dated here too, and not by their results.
 */
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { isFireAndForget, isPublisher, isReceiver } from '../../scenario/workload-roles.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import type { ComparedMetrics } from './conformance/match.ts';
import type { ClientTimelines, CountsBySecond } from './conformance/timelines.ts';
import { MessageRoutes } from './message-routes.ts';
import { findQueueLosses } from './queue-losses.ts';
import { showsOutcome } from './recording.ts';
import { isSeen, type MessageTally, type TalliedDelivery } from './tally.ts';

/** `ending` says whether a queue is down at the end. Such a queue may still hold what nobody has seen. */
export function measureTimelines(
  scenario: Scenario,
  tally: MessageTally,
  ending: Pick<ComparedMetrics, 'queue_down'>,
): ClientTimelines {
  const { workloads } = scenario;
  const unconfirming = new Set(workloads.filter(isFireAndForget).flatMap(listClientNames));
  const accepted = tally.listMessages().flatMap((message) => {
    const timeUs = unconfirming.has(message.publisher) ? message.firstPublishedUs : message.confirmedUs;
    return timeUs === null ? [] : { timeUs, client: message.publisher, message };
  });
  const histories = listDeliveryHistories(findStreams(scenario), tally);
  const received = histories.map(([first]) => first!);
  const routes = new MessageRoutes(scenario);
  const isQueueDown = ending.queue_down !== 0;
  const losses = findQueueLosses(scenario, routes, tally, isQueueDown);
  const queues = losses.map(({ totals }) => totals);
  const lostFromQueues = losses.flatMap(({ lost }) => lost);
  // A message that nobody has seen is lost, even if its queue is unknown. That is all, unless it had several queues.
  const counted = new Set(lostFromQueues);
  const unseen = accepted
    .map(({ message }) => message)
    .filter((message) => !message.isReturned && !isSeen(message) && !counted.has(message));
  const hasFanOut = routes.hasFanOut || tally.listMessages().some(({ copies }) => copies.size > 1);
  const isComplete = !hasFanOut || queues.every(({ lost }) => lost !== undefined);
  return {
    ...(showsLosses(scenario) &&
      !isQueueDown &&
      isComplete && {
        lost: countBySecond(
          [...lostFromQueues, ...unseen].map(({ firstPublishedUs }) => ({ timeUs: firstPublishedUs })),
        ),
      }),
    queues,
    duplicated: countBySecond(
      histories.flatMap(([, second]) =>
        second && second.copy.deliveries - second.copy.dropped > 1 ? second : [],
      ),
    ),
    redelivered: countBySecond(histories.flat().filter(({ isRedelivered }) => isRedelivered)),
    traffic: workloads.flatMap((workload) => {
      const measure = chooseMeasure(workload);
      if (measure === null) return [];
      const clients = new Set(listClientNames(workload));
      const own = (measure === 'received' ? received : accepted).filter(({ client }) => clients.has(client));
      return { workload: workload.name, measure, series: countBySecond(own) };
    }),
  };
}

/** The drain does not read streams, so what they still hold is unknown. */
export function showsLosses(scenario: Scenario): boolean {
  return showsOutcome(scenario) && findStreams(scenario).size === 0;
}

function findStreams({ topology }: Scenario): ReadonlySet<string> {
  return new Set(
    topology.queues.filter((queue) => queue.arguments['x-queue-type'] === 'stream').map(({ name }) => name),
  );
}

function chooseMeasure(workload: Workload): ClientTimelines['traffic'][number]['measure'] | null {
  if (isPublisher(workload)) return isFireAndForget(workload) ? 'published' : 'confirmed';
  return isReceiver(workload) ? 'received' : null;
}

/** The deliveries of each message from each queue. Every reader of a stream is meant to get every message. */
function listDeliveryHistories(
  streams: ReadonlySet<string>,
  tally: MessageTally,
): readonly (readonly TalliedDelivery[])[] {
  return [...tally.byQueue().keys()]
    .flatMap((queue) => [
      ...groupBy(tally.listDeliveries(queue), ({ client }) => (streams.has(queue) ? client : '')).values(),
    ])
    .flatMap((deliveries) => [...groupBy(deliveries, ({ copy }) => copy).values()]);
}

function listClientNames(workload: Workload): readonly string[] {
  return getWorkloadClients(workload).map(({ name }) => name);
}

function countBySecond(events: readonly { readonly timeUs: number }[]): CountsBySecond {
  return [...groupBy(events, ({ timeUs }) => Math.floor(timeUs / SECOND_US))]
    .toSorted(([a], [b]) => a - b)
    .map(([second, own]) => [second, own.length]);
}
