/** Stalls of clients that waited for long or could not publish, grouped by their reason. */
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import { getOrInsert, groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import { compareByLength } from '../../facts/messages/gap-meter.ts';
import type { StallDraft, StallFacts } from './facts.ts';
import { listRecords } from '../evidence/explanation.ts';
import { findStep } from '../evidence/trace.ts';
import type { WaitReason } from '../evidence/wait-reason.ts';
import { type ClientWait, isAfterStop } from './waits.ts';
import { SECOND_US } from '../../../../model/time.ts';
import { isDownFor } from './of-queues.ts';
import { findLastTurnUs } from '../../../scenario/queries/planned-size.ts';
import { countUnsentMessages, type HeldUp, listWorkloadNames, stateStall } from './stall-statement.ts';

const FULL_QUEUE = 'HAZ-66';

export function findClientWaits(
  { waits, reasons, identify, scenario, endUs }: StallFacts,
  atEnd: readonly StallDraft[],
): readonly StallDraft[] {
  const isUnsent = ({ unsent, isLasting, wants }: ClientWait): boolean =>
    unsent > 0 || (isLasting && wants !== 'delivery' && wants !== 'declaration');
  const unsent = waits.filter(isUnsent);
  // A consumer that has left for good is not the one that waited, if another one is still there.
  const nameWaiting = (wait: ClientWait): ClientWait => ({
    ...wait,
    workload: wait.consumers?.find(({ name }) => reasons.history.client(name).consumes) ?? wait.workload,
  });
  const late = waits.filter((wait) => !isUnsent(wait)).map(nameWaiting);
  const waitsFor = groupBy(waits, ({ queue }) => queue);
  const explainWait = ({
    workload,
    consumers = [workload],
    queue = '',
    ...wait
  }: ClientWait): WaitReason | null => reasons.obstacles.explain({ ...wait, workloads: consumers, queue });
  const ownReasons = new Map<ClientWait, WaitReason | null>();
  const listOwnReasons = (together: readonly ClientWait[]): NonNullable<StallDraft['ownReasons']> =>
    together
      .toSorted((a, b) => compareByLength(b, a))
      .flatMap((wait) => {
        const own = ownReasons.get(wait);
        return own ? [[wait.workload.name, own] as const] : [];
      });
  // A client that still waits for a queue or cluster that is down waits for the same reason.
  const findReason = (wait: ClientWait): WaitReason | null => {
    const down = wait.isLasting
      ? atEnd.find(
          (draft) => draft.kind === 'cluster_down' || isDownFor(draft, wait.queue ?? '', wait.workload),
        )
      : undefined;
    const publisher =
      wait.wants === 'delivery' ? waitsFor.get(wait.queue)!.find((other) => holdsUp(other, wait)) : undefined;
    // The publisher's unsent messages are ignored here, because consumers only share its delays.
    const shared = publisher && explainWait({ ...publisher, unsent: 0 });
    const own = explainWait(wait);
    ownReasons.set(wait, own);
    const findFault = (reason: WaitReason) => findStep(listRecords(reason), reasons.history);
    const isShared = shared && own !== null && findFault(own) === findFault(shared);
    if (down?.reason && (own === null || down.reason.timeUs <= wait.untilUs)) return down.reason;
    return isShared ? shared : own;
  };
  const heldUp = (together: readonly ClientWait[], reason: WaitReason | null): HeldUp => {
    if (reason?.kind === 'alarm_set') return 'blocked';
    const publishers = together.filter(({ wants }) => wants === 'confirm' || wants === 'publish');
    const isNacked = (wait: ClientWait): boolean => reasons.clients.wasNacked(wait.workload, wait);
    return publishers.length > 0 && publishers.every(isNacked) ? 'nacked' : 'stalled';
  };
  const isConsuming = (workload: Workload, queue: string): boolean =>
    getWorkloadQueues(workload).includes(queue) && reasons.history.client(workload.name).consumes;
  // A queue records that it is full only while somebody publishes.
  const isStillFull = (wait: ClientWait): boolean => {
    const reason = findReason(wait);
    const isFull = reason !== null && identify(reason).hazard === FULL_QUEUE;
    return isFull && !scenario.workloads.some((each) => isConsuming(each, wait.queue ?? ''));
  };
  // Once the broker has refused its last message, a publisher has nothing left to wait for.
  const hasFinished = (wait: ClientWait): boolean => {
    const { workload } = wait;
    const isCounted = isPublisher(workload) && workload.messages !== null;
    const wasRefused =
      isCounted &&
      reasons.history
        .client(workload.name)
        .troubles.all.some(({ kind, lastUs }) => kind === 'channel_closed' && lastUs >= wait.fromUs);
    return (
      isAfterStop(wait) ||
      (wasRefused && isAfterStop({ ...wait, workload: { ...workload, stopUs: findLastTurnUs(workload) } }))
    );
  };
  // True if the publisher has stopped, and nothing would hold it up in the last second of the run.
  const isOutlived = (wait: ClientWait): boolean =>
    (wait.untilUs < endUs || hasFinished(wait)) &&
    !isStillFull(wait) &&
    explainWait({ ...wait, wants: 'publish', unsent: 0, fromUs: endUs - SECOND_US, untilUs: endUs }) === null;
  const markOutlived = (together: readonly ClientWait[]): Pick<StallDraft, 'waited_until_stop'> => {
    const lasting = together.filter(({ isLasting }) => isLasting);
    if (lasting.length === 0 || !lasting.every(isOutlived)) return {};
    return {
      waited_until_stop: Math.max(...lasting.map(({ fromUs, untilUs }) => untilUs - fromUs)) / SECOND_US,
    };
  };
  return [
    ...groupByReason(unsent, findReason, identify).map(({ reason, together }) => ({
      kind: 'not_published' as const,
      ...(together.every(hasFinished) && heldUp(together, reason) === 'stalled'
        ? { statement: stateStall('neverConfirmed', together), isAfterStop: true }
        : { statement: stateStall('notPublished', together, heldUp(together, reason)) }),
      reason,
      clients: listWorkloadNames(together),
      messages: together.reduce((sum, wait) => sum + wait.unsent, 0),
      unsent: countUnsentMessages(together),
      ...mergeSpans(together),
      ownReasons: listOwnReasons(together),
      ...markOutlived(together),
    })),
    ...groupByReason(late, findReason, identify).map(({ reason, together }) => ({
      kind: 'long_wait' as const,
      statement: stateStall('waited', together, heldUp(together, reason)),
      reason,
      clients: listWorkloadNames(together),
      ...mergeSpans(together),
      ownReasons: listOwnReasons(together),
    })),
  ];
}

/**
 * True if a wait of consumers may have the same reason as the wait of a publisher: both wait for their queue at the
 * same time, and the consumers wait until the publisher goes on.
 */
function holdsUp(publisher: ClientWait, consumer: ClientWait): boolean {
  const lengthUs =
    Math.min(publisher.untilUs, consumer.untilUs) - Math.max(publisher.fromUs, consumer.fromUs);
  return (
    publisher.wants !== 'delivery' &&
    lengthUs >= (consumer.untilUs - consumer.fromUs) * MOST &&
    publisher.untilUs - consumer.untilUs <= (publisher.untilUs - publisher.fromUs) * (1 - MOST)
  );
}

const MOST = 0.8;

/** Publishers without confirms that an alarm blocked. They wait for no answer, so they do not notice the alarm. */
export function findBlockedPublishers({ scenario, reasons, endUs }: StallFacts): readonly StallDraft[] {
  return scenario.workloads.flatMap((workload): readonly StallDraft[] => {
    if (!isPublisher(workload) || workload.confirms) return [];
    const { name } = workload;
    const span = reasons.clients.blockedFor(name, endUs);
    if (span === null || span.untilUs - span.fromUs < LONG_WAIT_US) return [];
    const isLasting = span.untilUs === endUs;
    return [
      {
        kind: isLasting ? 'not_published' : 'long_wait',
        statement: stateStall('blocked', name, span.fromUs, isLasting ? null : span.untilUs),
        reason: reasons.obstacles.explainOwn(workload, span),
        fromUs: span.fromUs,
        ...(!isLasting && { untilUs: span.untilUs }),
        clients: [name],
      },
    ];
  });
}

function groupByReason(
  waits: readonly ClientWait[],
  findReason: (wait: ClientWait) => WaitReason | null,
  identify: StallFacts['identify'],
): readonly { readonly reason: WaitReason | null; readonly together: readonly ClientWait[] }[] {
  const groups = new Map<string, { readonly reason: WaitReason | null; readonly together: ClientWait[] }>();
  for (const wait of waits) {
    const reason = findReason(wait);
    const key = reason === null ? '' : identify(reason).key;
    getOrInsert(groups, key, () => ({ reason, together: [] })).together.push(wait);
  }
  return [...groups.values()];
}

function mergeSpans(
  waits: readonly ClientWait[],
): Pick<StallDraft, 'fromUs' | 'untilUs' | 'longest_wait' | 'client_waits'> {
  const fromUs = Math.min(...waits.map((wait) => wait.fromUs));
  if (waits.some((wait) => wait.isLasting)) return { fromUs };
  const untilUs = Math.max(...waits.map((wait) => wait.untilUs));
  const measureUs = (own: readonly ClientWait[]): number =>
    Math.max(...own.map((wait) => wait.untilUs - wait.fromUs));
  const byClient = [...groupBy(waits, ({ workload }) => workload.name)].map(
    ([name, own]) => [name, measureUs(own) / SECOND_US] as const,
  );
  return {
    fromUs,
    untilUs,
    ...(measureUs(waits) < untilUs - fromUs && { longest_wait: measureUs(waits) / SECOND_US }),
    ...(byClient.length > 1 && { client_waits: Object.fromEntries(byClient) }),
  };
}
