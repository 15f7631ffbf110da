/** Adds the waits of consumers for deliveries to the causes of the run's other waits. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import type { History } from '../../facts/cluster/history.ts';
import { measureOverlapUs } from '../../facts/cluster/spans.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import { type GapSpan } from '../../facts/messages/gap-meter.ts';
import type { DeliveryWait } from '../../facts/waits/settle-waits.ts';
import { OUTAGE_MIN_SECONDS } from '../../result/ordering.ts';
import { listWaitingWorkloads, spanWaits, isEndlessOutage } from '../../result/wait-cause.ts';
import type { ClientWait } from '../../result/wait.ts';
import type { QueueHistories } from '../../facts/cluster/queue-histories.ts';
import type { StatedWait } from './long-waits.ts';
import type { CauseDraft, WaitFacts } from './facts.ts';
import { isFinalConsumer } from '../../../scenario/workload-roles.ts';

/** True if the wait is only the beginning of one of these wait causes, which last to the end. */
function isOngoing(
  { isLast, queue, consumers, reader, upstream }: DeliveryWait,
  lasting: readonly CauseDraft[],
): boolean {
  const concerns = (waitCause: CauseDraft): boolean => {
    const { kind, queues = [] } = waitCause;
    const clients = listWaitingWorkloads(waitCause);
    const isNamed = consumers.some(({ name }) => clients.includes(name));
    const isOfOtherReaders = reader !== undefined && clients.length > 0 && !isNamed;
    const isUpstream =
      clients.length > 0
        ? clients.some((name) => upstream.workloads.includes(name))
        : queues.some((name) => upstream.queues.includes(name));
    return (
      isUpstream ||
      kind === 'cluster_down' ||
      (queues.length > 0 ? queues.includes(queue) && !isOfOtherReaders : isNamed)
    );
  };
  return isLast && lasting.some(concerns);
}

/**
 * Adds the longest wait of each subscriber. It omits the beginning of an outage that never ends, and a wait
 * without a backlog that only follows from the wait of a publisher or service.
 */
export function addDeliveryWaits(
  { longWaits, deliveryWaits, deliveryPauses }: WaitFacts,
  waitCauses: readonly CauseDraft[],
): readonly StatedWait[] {
  const all = [...longWaits];
  const hasEndless = waitCauses.some(isEndlessOutage);
  // A wait cause that spans the waits of several clients at different times is not a period in which one of them
  // waited.
  const stated = waitCauses.flatMap((waitCause) => {
    if (waitCause.kind !== 'long_wait') return [];
    const { fromUs, untilUs } = spanWaits(waitCause);
    return waitCause.waits.find((wait) => wait.fromUs === fromUs && wait.untilUs === untilUs) ?? [];
  });
  const long = deliveryWaits.filter(
    (wait) => measureUs(wait) >= LONG_WAIT_US && !(wait.isLast && hasEndless),
  );
  const groups = [
    ...groupBy(long, ({ queue, reader, clients }) => `${queue}\n${reader && clients[0]}`).values(),
  ];
  // In a chain, the wait upstream begins first.
  for (const group of groups.toSorted(([a], [b]) => a!.fromUs - b!.fromUs)) {
    const wait = group[0]!;
    const alike = group.filter((each) => measureOverlapUs(each, wait) * 2 > measureUs(wait));
    const covers = (other: GapSpan): boolean =>
      measureOverlapUs(other, wait) * 2 > measureUs(wait) &&
      measureUs(wait) - measureUs(other) < OUTAGE_MIN_SECONDS * SECOND_US;
    const upstream = all.filter(({ workload, consumers = [workload] }) => !isFinalConsumer(consumers[0]!));
    const hadBacklog = (deliveryPauses.get(wait.queue) ?? []).some((pause) =>
      alike.some((each) => measureOverlapUs(each, pause) >= LONG_WAIT_US),
    );
    if (!hadBacklog && (upstream.some(covers) || stated.some(covers))) continue;
    all.push({
      ...wait,
      measured: wait,
      awaited: 'delivery',
      workload: wait.consumers.find(({ name }) => name === wait.owner)!,
      unsent: 0,
      planned: 0,
      ...(wait.reader !== undefined && { instances: new Set(alike.map((each) => each.reader)).size }),
    });
  }
  return all;
}

/** Assigns a wait to a consumer. A consumer that has left permanently is not chosen if another one is still there. */
export function assignToConsumer(wait: DeliveryWait, history: History): DeliveryWait {
  const { consumers } = wait;
  const { name } = consumers.find((each) => history.client(each.name).consumes) ?? consumers[0]!;
  return { owner: name, ...wait };
}

/**
 * Decides what becomes of each wait, once its end is known. If a subscriber never works again, its waits are merged.
 */
export function endDeliveryWaits(
  waits: readonly DeliveryWait[],
  waitCauses: readonly CauseDraft[],
  endUs: number,
  queues: QueueHistories,
): ReadonlyMap<ClientWait, ClientWait> {
  // True if consumers still wait on a queue whose record was deleted. No backlog shows that.
  const isStarved = ({ isLast, consumers, queue, untilUs }: DeliveryWait): boolean =>
    isLast && consumers.some(({ stopUs }) => (stopUs ?? endUs) >= endUs) && queues.isOrphaned(queue, untilUs);
  const lasting = waitCauses.filter(isEndlessOutage);
  const ongoing = new Set(waits.filter((wait) => isOngoing(wait, lasting) || isStarved(wait)));
  const bySubscriber = groupBy(
    [...ongoing].toSorted((a, b) => a.fromUs - b.fromUs),
    ({ queue, reader = '' }) => `${queue}\n${reader}`,
  );
  return new Map([
    ...waits.filter((wait) => !ongoing.has(wait)).map((wait) => [wait, toClientWait(wait)] as const),
    ...[...bySubscriber.values()].flatMap((own) => {
      const endless = toClientWait({ ...own[0]!, untilUs: endUs, end: 'never' });
      return own.map((wait) => [wait, endless] as const);
    }),
  ]);
}

function toClientWait({
  consumers: _consumers,
  upstream: _upstream,
  isLast: _isLast,
  ...wait
}: DeliveryWait): ClientWait {
  return wait;
}

function measureUs({ fromUs, untilUs }: GapSpan): number {
  return untilUs - fromUs;
}
