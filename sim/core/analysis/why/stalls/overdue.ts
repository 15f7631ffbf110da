/** Joins the waits of queues with the stalls of a run. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import { measureOverlapUs } from '../../facts/cluster/spans.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import type { GapSpan } from '../../facts/messages/gap-meter.ts';
import type { MeasuredQueueWait } from '../../facts/waits/settle-waits.ts';
import { OUTAGE_MIN_SECONDS } from '../../result/ordering.ts';
import type { QueueWait } from '../../result/outage.ts';
import type { ClientOutage, MeasuredStall } from '../../result/result.ts';
import { measureWait, isEndlessOutage } from '../../result/waits.ts';
import type { QueueHistories } from '../../facts/cluster/queue-histories.ts';
import type { ClientWait } from './waits.ts';
import type { StallDraft, StallFacts } from './facts.ts';
import { isFinalConsumer } from '../../../scenario/workload-roles.ts';

/** True if the wait is only the beginning of one of these stalls, which last to the end. */
function isOngoing(
  { isLast, queue, consumers, reader, upstream }: MeasuredQueueWait,
  lasting: readonly MeasuredStall[],
): boolean {
  const concerns = ({ kind, queues, clients }: MeasuredStall): boolean => {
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
export function addQueueWaits(
  { waits, queueWaits, deliveryPauses }: StallFacts,
  stalls: readonly StallDraft[],
): readonly ClientWait[] {
  const all = [...waits];
  const isEndless = stalls.some((stall) => isEndlessOutage({ ...stall, until: stall.untilUs ?? null }));
  const stated = stalls.flatMap(({ kind, fromUs, untilUs, longest_wait: longest }) =>
    kind === 'long_wait' && untilUs !== undefined && longest === undefined ? { fromUs, untilUs } : [],
  );
  const long = queueWaits.filter((wait) => measureUs(wait) >= LONG_WAIT_US && !(wait.isLast && isEndless));
  const groups = [
    ...groupBy(long, ({ queue, reader, consumers }) => `${queue}\n${reader && consumers[0]!.name}`).values(),
  ];
  // In a chain, the wait upstream begins first.
  for (const group of groups.toSorted(([a], [b]) => a!.fromUs - b!.fromUs)) {
    const { queue, consumers, reader, fromUs, untilUs, isCutShort } = group[0]!;
    const alike = group.filter((each) => measureOverlapUs(each, group[0]!) * 2 > untilUs - fromUs);
    const wait: ClientWait = {
      workload: consumers[0]!,
      consumers,
      queue,
      wants: 'delivery',
      fromUs,
      untilUs,
      isLasting: false,
      isCutShort,
      unsent: 0,
      planned: 0,
      ...(reader !== undefined && { clients: new Set(alike.map((each) => each.reader)).size }),
    };
    const covers = (other: GapSpan): boolean =>
      measureOverlapUs(other, wait) * 2 > measureUs(wait) &&
      measureUs(wait) - measureUs(other) < OUTAGE_MIN_SECONDS * SECOND_US;
    const upstream = all.filter(({ workload }) => !isFinalConsumer(workload));
    const hadBacklog = measureWait(findBacklogWait(alike, deliveryPauses)) * SECOND_US >= LONG_WAIT_US;
    if (hadBacklog || (!upstream.some(covers) && !stated.some(covers))) all.push(wait);
  }
  return all;
}

/** The longest part of any of these waits in which its queue had messages, and delivered none. */
export function findBacklogWait(
  waits: readonly MeasuredQueueWait[],
  pauses: ReadonlyMap<string, readonly QueueWait[]>,
): ClientOutage | undefined {
  let longest: ClientOutage | undefined;
  for (const { queue, consumers, fromUs, untilUs } of waits)
    for (const pause of pauses.get(queue) ?? []) {
      const from = Math.max(pause.from, fromUs / SECOND_US);
      const until = Math.min(pause.until, untilUs / SECOND_US);
      if (until - from > Math.max(OUTAGE_MIN_SECONDS, measureWait(longest)))
        longest = { client: consumers[0]!.name, from, until };
    }
  return longest;
}

/** The waits as results have them, the longest first. */
export function describeQueueWaits(
  waits: readonly MeasuredQueueWait[],
  stalls: readonly MeasuredStall[],
  endUs: number,
  queues: QueueHistories,
): readonly QueueWait[] {
  // True if consumers still wait on a queue whose record was deleted. No backlog shows that.
  const isStarved = ({ isLast, consumers, queue, untilUs }: MeasuredQueueWait): boolean =>
    isLast && consumers.some(({ stopUs }) => (stopUs ?? endUs) >= endUs) && queues.isOrphaned(queue, untilUs);
  const lasting = stalls.filter(isEndlessOutage);
  const ongoing = groupBy(
    waits
      .filter((wait) => isOngoing(wait, lasting) || isStarved(wait))
      .toSorted((a, b) => a.fromUs - b.fromUs),
    nameSubscriber,
  );
  const describe = ({
    queue,
    consumers,
    reader,
    callers,
    fromUs,
    untilUs,
    isCutShort,
  }: MeasuredQueueWait): QueueWait => ({
    queue,
    consumers: consumers.map(({ name }) => name),
    ...(reader !== undefined && { reader }),
    ...(callers.length > 0 && { callers }),
    from: fromUs / SECOND_US,
    until: untilUs / SECOND_US,
    ...(isCutShort && { cut_short: true }),
  });
  return [
    ...waits.filter((wait) => ongoing.get(nameSubscriber(wait))?.includes(wait) !== true).map(describe),
    ...[...ongoing.values()].map(([first]) => ({
      ...describe({ ...first!, untilUs: endUs, isCutShort: false }),
      ongoing: true as const,
    })),
  ].toSorted((a, b) => measureWait(b) - measureWait(a));
}

function nameSubscriber({ queue, reader = '' }: MeasuredQueueWait): string {
  return `${queue}\n${reader}`;
}

function measureUs({ fromUs, untilUs }: GapSpan): number {
  return untilUs - fromUs;
}
