/** Traces the reasons of long waits, and groups the waits that share one. */
import { isPublisher } from '../../../scenario/workload-roles.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import { compareByLength } from '../../facts/messages/gap-meter.ts';
import { spanWaits } from '../../result/wait-cause.ts';
import type { ClientWait } from '../../result/wait.ts';
import type { WaitFacts, DisruptionDraft, WaitCauseDraft } from './facts.ts';
import { listRecords } from '../evidence/explanation.ts';
import { findStep } from '../evidence/trace.ts';
import type { WaitReason } from '../evidence/wait-reason.ts';
import { type StatedWait, isAfterStop } from './long-waits.ts';
import { isDownFor } from './of-queues.ts';
import { buildRecoveryWaits } from './recovery-waits.ts';
import { countUnsentMessages, type HeldUp, listWorkloadNames, makeWaitStatement } from './wait-statement.ts';
import { isHeldUpForGood } from './broken-routes.ts';

export function findClientWaits(
  { longWaits: waits, reasons, identify, routes, endUs }: WaitFacts,
  atEnd: readonly DisruptionDraft[],
): readonly WaitCauseDraft[] {
  const isUnsent = ({ unsent, isLasting, awaited }: StatedWait): boolean =>
    unsent > 0 || (isLasting === true && awaited !== 'declaration');
  const unsent = waits.filter(isUnsent);
  const late = waits.filter((wait) => !isUnsent(wait));
  const waitsFor = groupBy(waits, ({ queue }) => queue);
  const explainWait = ({ workload, consumers = [workload], ...wait }: StatedWait): WaitReason | null =>
    reasons.obstacles.explain({
      workloads: consumers,
      queue: wait.queue ?? '',
      wants: wait.awaited,
      fromUs: wait.fromUs,
      untilUs: wait.untilUs,
      isLasting: wait.isLasting === true,
      isCutShort: wait.awaited === 'delivery' && wait.end === 'cut_short',
      unsent: wait.unsent,
    });
  const ownReasons = new Map<StatedWait, WaitReason | null>();
  const listOwnReasons = (together: readonly StatedWait[]): NonNullable<WaitCauseDraft['ownReasons']> =>
    together
      .toSorted((a, b) => compareByLength(b, a))
      .flatMap((wait) => {
        const waitReason = ownReasons.get(wait);
        return waitReason ? [[wait.workload.name, waitReason] as const] : [];
      });
  // A client that still waits for a queue or cluster that is down waits for the same reason.
  const findReason = (wait: StatedWait): WaitReason | null => {
    const down = wait.isLasting
      ? atEnd.find(
          (draft) => draft.kind === 'cluster_down' || isDownFor(draft, wait.queue ?? '', wait.workload),
        )
      : undefined;
    const publisher =
      wait.awaited === 'delivery'
        ? waitsFor.get(wait.queue)!.find((other) => holdsUp(other, wait))
        : undefined;
    // The publisher's unsent messages are ignored here, because consumers only share its delays.
    const shared = publisher && explainWait({ ...publisher, unsent: 0 });
    const waitReason = explainWait(wait);
    ownReasons.set(wait, waitReason);
    const findFault = (reason: WaitReason) => findStep(listRecords(reason), reasons.history);
    const isShared = shared && waitReason !== null && findFault(waitReason) === findFault(shared);
    if (down?.reason && (waitReason === null || down.reason.timeUs <= wait.untilUs)) return down.reason;
    return isShared ? shared : waitReason;
  };
  const heldUp = (together: readonly StatedWait[], reason: WaitReason | null): HeldUp => {
    if (reason?.kind === 'alarm_set') return 'blocked';
    const publishers = together.filter(({ awaited }) => awaited === 'confirm' || awaited === 'publish');
    const isNacked = (wait: StatedWait): boolean => reasons.clients.wasNacked(wait.workload, wait);
    return publishers.length > 0 && publishers.every(isNacked) ? 'nacked' : 'stalled';
  };
  // Only a further message shows whether a publisher that still waited when it stopped would have gone on.
  const isEndless = ({ isLasting, workload }: StatedWait): boolean =>
    isLasting === true && isHeldUpForGood(workload, routes);
  const hasFinished = (wait: StatedWait): boolean => isAfterStop(wait) && !isEndless(wait);
  const listPublisherWaits = (together: readonly StatedWait[]): readonly ClientWait[] => {
    const measured = listMeasured(together);
    const endless = together.filter(isEndless);
    if (endless.length === 0) return measured;
    const span = { fromUs: spanWaits({ waits: measured }).fromUs, untilUs: endUs };
    return [...measured, ...buildRecoveryWaits(listWorkloadNames(endless), span, 'never')];
  };
  return [
    ...groupByReason(unsent, findReason, identify).map(({ reason, together }) => ({
      kind: 'not_published' as const,
      ...(together.every(hasFinished) && heldUp(together, reason) === 'stalled'
        ? { statement: makeWaitStatement('neverConfirmed', together), isAfterStop: true }
        : { statement: makeWaitStatement('notPublished', together, heldUp(together, reason)) }),
      reason,
      messages: together.reduce((sum, wait) => sum + wait.unsent, 0),
      unsent: countUnsentMessages(together),
      ownReasons: listOwnReasons(together),
      waits: listPublisherWaits(together),
    })),
    ...groupByReason(late, findReason, identify).map(({ reason, together }) => ({
      kind: 'long_wait' as const,
      statement: makeWaitStatement('waited', together, heldUp(together, reason)),
      reason,
      waits: listMeasured(together),
      ownReasons: listOwnReasons(together),
    })),
  ];
}

/**
 * True if a wait of consumers may have the same reason as the wait of a publisher: both wait for their queue at the
 * same time, and the consumers wait until the publisher goes on.
 */
function holdsUp(publisher: StatedWait, consumer: StatedWait): boolean {
  const lengthUs =
    Math.min(publisher.untilUs, consumer.untilUs) - Math.max(publisher.fromUs, consumer.fromUs);
  return (
    publisher.awaited !== 'delivery' &&
    lengthUs >= (consumer.untilUs - consumer.fromUs) * MOST &&
    publisher.untilUs - consumer.untilUs <= (publisher.untilUs - publisher.fromUs) * (1 - MOST)
  );
}

const MOST = 0.8;

/** Publishers without confirms that an alarm blocked. They wait for no answer, so they do not notice the alarm. */
export function findBlockedPublishers(facts: WaitFacts): readonly WaitCauseDraft[] {
  const { scenario, reasons, routes, endUs } = facts;
  return scenario.workloads.flatMap((workload): readonly WaitCauseDraft[] => {
    if (!isPublisher(workload) || workload.confirms) return [];
    const { name } = workload;
    const span = reasons.clients.blockedFor(name, endUs);
    if (span === null || span.untilUs - span.fromUs < LONG_WAIT_US) return [];
    const isLasting = span.untilUs === endUs;
    const lastingEnd = isHeldUpForGood(workload, routes) ? 'never' : 'cut_short';
    const waits = buildRecoveryWaits([name], span, isLasting ? lastingEnd : 'recovered');
    return [
      {
        kind: isLasting ? 'not_published' : 'long_wait',
        statement: makeWaitStatement('blocked', name, span.fromUs, isLasting ? null : span.untilUs),
        reason: reasons.obstacles.explainOwn(workload, span),
        // No other client does its work meanwhile.
        waits: waits.map(({ isIdle: _isIdle, ...wait }) => wait),
      },
    ];
  });
}

function groupByReason(
  waits: readonly StatedWait[],
  findReason: (wait: StatedWait) => WaitReason | null,
  identify: WaitFacts['identify'],
): readonly { readonly reason: WaitReason | null; readonly together: readonly StatedWait[] }[] {
  const groups = new Map<string, { readonly reason: WaitReason | null; readonly together: StatedWait[] }>();
  for (const wait of waits) {
    const reason = findReason(wait);
    const key = reason === null ? '' : identify(reason).key;
    getOrInsert(groups, key, () => ({ reason, together: [] })).together.push(wait);
  }
  return [...groups.values()];
}

function listMeasured(waits: readonly StatedWait[]): readonly ClientWait[] {
  return waits.map(({ measured }) => measured);
}
