/**
 * Notes the events that can stall a queue or make it lose messages, so that later waits and losses can be explained.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import * as records from '../../../world/records/cluster.ts';
import { answeredStale, handlerFailed } from '../../../world/records/applications.ts';
import { nacked, rejectSent } from '../../../world/records/messages.ts';
import type { DecisionMoment, FactLog } from './fact.ts';
import type { FailedAttempt, QueueHistory, QueueLookup } from './queue-history.ts';
import type { Span } from './spans.ts';
import { watchRefusingQueues } from './refusing-queues.ts';

const HELD_LONG_US = 10_000_000;
const CONSUMERS_LOST_MAX = 1_000;
const CAUSE_CHANGES_MAX = 1_000;

/** Notes how deep each queue got, and when its consumers last held deliveries for long. */
export function watchDepths(journal: Journal, queues: QueueLookup): void {
  const open = new Map<number, { readonly span: Span; readonly before: Span | null }>();
  journal.on(records.queueDepth, ({ timeUs, queue, ready, unacknowledged }) => {
    const history = queues.get(journal.text(queue));
    history.depthMax = Math.max(history.depthMax, ready + unacknowledged);
    const openPeriod = open.get(queue);
    if (unacknowledged > 0 === (openPeriod !== undefined)) return;
    if (openPeriod === undefined) {
      open.set(queue, {
        before: history.held,
        span: (history.held = { fromUs: timeUs, untilUs: Infinity }),
      });
      return;
    }
    open.delete(queue);
    openPeriod.span.untilUs = timeUs;
    if (timeUs - openPeriod.span.fromUs < HELD_LONG_US) history.held = openPeriod.before;
  });
}

export function watchBacklogs(journal: Journal, queues: QueueLookup): void {
  const open = new Map<number, Span>();
  journal.on(records.queueDepth, ({ timeUs, queue, ready }) => {
    const span = open.get(queue);
    if (ready > 0 === (span !== undefined)) return;
    const { backlogs } = queues.get(journal.text(queue));
    if (span === undefined) {
      open.set(queue, backlogs.begin({ fromUs: timeUs, untilUs: Infinity }));
      return;
    }
    open.delete(queue);
    span.untilUs = timeUs;
    if (timeUs - span.fromUs < HELD_LONG_US) backlogs.remove(span);
  });
}

export function watchSynchronisations(journal: Journal, queues: QueueLookup, log: FactLog): void {
  journal.on(records.syncStarted, ({ number, timeUs, queue, node, because }) => {
    const { replicas, synchronisations, refilled } = queues.get(journal.text(queue));
    // Without a command, the cause is whatever ended the earlier replica on the node that got the new mirror.
    if (because === NO_RECORD) log.records.inferCause(number, refilled?.number ?? NO_RECORD);
    replicas.enter(timeUs, 'syncing');
    synchronisations.begin({
      record: number,
      obstacle: NO_RECORD,
      node: journal.text(node),
      fromUs: timeUs,
      untilUs: Infinity,
      isFinished: false,
      awaited: [],
    });
  });
  for (const type of [records.syncSuspended, records.syncThrottled])
    journal.on(type, ({ number, queue }) => {
      const { latest } = queues.get(journal.text(queue)).synchronisations;
      if (latest?.untilUs === Infinity) latest.obstacle = number;
    });
  const end = (timeUs: number, queue: number, isFinished: boolean): void => {
    const { replicas, synchronisations } = queues.get(journal.text(queue));
    replicas.enter(timeUs, 'running');
    const { latest } = synchronisations;
    if (latest?.untilUs !== Infinity) return;
    latest.untilUs = timeUs;
    latest.isFinished = isFinished;
    latest.awaited = isFinished ? replicas.unsynchronised(latest.node) : [];
  };
  journal.on(records.syncFinished, ({ timeUs, queue }) => end(timeUs, queue, true));
  journal.on(records.syncCancelled, ({ timeUs, queue }) => end(timeUs, queue, false));
  journal.on(records.mirrorSynchronised, ({ timeUs, queue, node }) => {
    const { latest } = queues.get(journal.text(queue)).synchronisations;
    if (latest?.awaited.includes(journal.text(node)) !== true) return;
    latest.awaited = latest.awaited.filter((name) => name !== journal.text(node));
    latest.untilUs = timeUs;
  });
}

/** Rare events that explain later losses and waits. */
export function watchRareEvents(journal: Journal, queues: QueueLookup, log: FactLog): void {
  const getQueue = (name: number): QueueHistory => queues.get(journal.text(name));
  journal.on(records.consumerLost, ({ timeUs, queue, node, because }) => {
    const { consumersLost } = getQueue(queue);
    if (consumersLost.length >= CONSUMERS_LOST_MAX) return;
    consumersLost.push(log.add('consumer_lost', timeUs, node, because));
  });
  const noteCause = (
    moments: FailedAttempt[],
    { timeUs, because }: DecisionMoment,
    refusedBy?: string,
  ): void => {
    const last = moments.at(-1);
    if (because !== (last?.because ?? NO_RECORD) || refusedBy !== last?.refusedBy)
      moments.push({ timeUs, because, refusedBy });
    if (moments.length > CAUSE_CHANGES_MAX) moments.shift();
  };
  journal.on(handlerFailed, (record) => noteCause(getQueue(record.queue).failedAttempts, record));
  // A service also fails an attempt if the broker nacks its output: the rejection is then the next record.
  const findRefusingQueue = watchRefusingQueues(journal);
  let lastNack:
    | { number: RecordNumber; workload: number; because: RecordNumber; target: number | undefined }
    | undefined;
  journal.on(nacked, ({ number, workload, because }) => {
    lastNack = { number, workload, because, target: findRefusingQueue() };
  });
  journal.on(rejectSent, ({ number, timeUs, workload, queue }) => {
    if (lastNack?.number !== number - 1 || workload !== lastNack.workload) return;
    const { because, target } = lastNack;
    const refusedBy = target === undefined ? undefined : journal.text(target);
    noteCause(getQueue(queue).failedAttempts, { timeUs, because }, refusedBy);
  });
  journal.on(answeredStale, (record) => noteCause(getQueue(record.queue).staleAnswers, record));
  const noted = [
    [records.forcedToOneMember, 'forcedToOne', 'forced_boot'],
    [records.streamWedged, 'wedged', 'wedged'],
    [records.memberStopped, 'memberStopped', 'member_stopped'],
    [records.replicaRevived, 'revived', 'revived'],
  ] as const;
  for (const [type, field, kind] of noted)
    journal.on(type, ({ timeUs, queue, node, because }) => {
      getQueue(queue)[field] = log.add(kind, timeUs, node, because);
    });
  journal.on(records.chosenByRevived, ({ timeUs, queue, node }) => {
    const history = getQueue(queue);
    history.chosenByRevived = log.add('revived', timeUs, node, history.revived?.number ?? NO_RECORD);
  });
  journal.on(records.resendRenumbered, ({ timeUs, queue, node }) => {
    const { renumberings, promotions } = getQueue(queue);
    renumberings.push(log.add('renumbered', timeUs, node, promotions.at(-1)?.number ?? NO_RECORD));
  });
  journal.on(records.deletedWriterUsed, ({ timeUs, queue, node }) => {
    const { deletedWriterUses, deletions } = getQueue(queue);
    deletedWriterUses.push(
      log.add('deleted_writer_used', timeUs, node, deletions.at(-1)?.number ?? NO_RECORD),
    );
  });
  journal.on(records.consumersLeftOut, ({ timeUs, queue, node, rule, because }) => {
    getQueue(queue).leftOut = log.add('left_out', timeUs, node, because, rule);
  });
  journal.on(records.queuePrioritised, ({ queue }) => {
    getQueue(queue).prioritised = true;
  });
  journal.on(records.formerMemberJoined, ({ timeUs, queue }) => {
    getQueue(queue).formerBackUs ??= timeUs;
  });
  journal.on(records.memberWentAstray, ({ timeUs, queue, because }) => {
    getQueue(queue).astray ??= { timeUs, because };
  });
  journal.on(records.leaderAskedOnce, ({ timeUs, queue, because }) => {
    getQueue(queue).leaderAskedOnce ??= { timeUs, because };
  });
  journal.on(records.memberBroken, ({ timeUs, queue }) => {
    getQueue(queue).brokenSinceUs ??= timeUs;
  });
  journal.on(records.memberOutdated, ({ timeUs, queue, node }) => {
    getQueue(queue).outdated.set(journal.text(node), timeUs);
  });
}
