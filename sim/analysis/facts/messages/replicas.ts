/**
 * Accounts of replicas: the nodes that hold a copy, and the decisions that took the copy away. A mirror writes no
 * record when it drops a copy that its leader finished, so the mark of this mirror stays set. The mark is harmless,
 * because holders matter only for copies that no client received.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { queueDeclared } from '../../../world/records/cluster.ts';
import {
  copyDestroyed,
  copyEnded,
  copyFinished,
  copyLockedUp,
  copyRequeued,
  copyStored,
  copyTaken,
  deadLetterUnrouted,
  deliveryLost,
} from '../../../world/records/messages.ts';
import { forwarded, linkDropped } from '../../../world/records/links.ts';
import type { MessageMetric } from '../../../scenario/results.ts';
import { fail } from '../../../kernel/invariant.ts';
import type { Accounts, CopyAccount } from './accounts.ts';
import { Again, type Decision, NO_DECISION } from './decisions.ts';
import type { History } from '../cluster/history.ts';
import { clearFlags, hasAnyFlag, hasFlag } from './flags.ts';
import { CopyFlag, countDeliveries, IdFlag } from './message-flags.ts';
import { HandOuts } from './hand-outs.ts';

const ENDED_METRICS = [
  'expired',
  'dead_lettered',
  'dropped_by_limit',
  'dropped_by_delivery_limit',
  'rejected',
  'purged',
] as const satisfies readonly MessageMetric[];

const ENDED_AS = new Map<string, (typeof ENDED_METRICS)[number]>(
  ENDED_METRICS.map((metric) => [metric, metric]),
);

/** A copy without any of these flags has not reached a client. If the copy is removed now, the queue loses it. */
const ACCOUNTED_FOR = CopyFlag.deliveries | CopyFlag.drained | CopyFlag.finished | CopyFlag.ended;
/** A copy with one of these flags was acknowledged, or has left its queue. */
const ANSWERED = CopyFlag.acked | CopyFlag.autoAck | CopyFlag.drained | CopyFlag.finished | CopyFlag.ended;
/** A leader has removed an instance of the copy. */
const LEFT = CopyFlag.finished | CopyFlag.ended | CopyFlag.passedOn;

/**
 * Keeps the accounts of copies, from the records of brokers. Texts in records are compared as text: interning them here
 * would change the numbers of all later names, and with them the trace hash.
 */
export function watchReplicas(journal: Journal, accounts: Accounts, history: History): void {
  // A queue has metrics from its declaration on, even if no message comes to it.
  journal.on(queueDeclared, ({ queue, type }) => {
    accounts.queue(queue).isStream = journal.text(type) === 'stream';
  });
  watchLosses(journal, accounts);
  watchWaiting(journal, accounts, history);
  watchFinishing(journal, accounts, history);
  watchEndsBySettings(journal, accounts, history);
}

/**
 * Copies that a replica or a connection lost. The record becomes a decision, and its number the `endDecision` of the
 * copy. If several replicas lose a copy, the last loss counts. Another replica may still have the copy, so `Outcomes`
 * decides only after the run whether the message is lost.
 */
function watchLosses(journal: Journal, accounts: Accounts): void {
  const { decisions } = accounts;
  journal.on(copyDestroyed, ({ timeUs, publisher, sequence, queue, node, why, rule, because }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'copy_destroyed');
    const copyFlags = copies.routed(sequence, 'copy_destroyed');
    copies.flags.set(sequence, copies.removed(sequence, copyFlags, copies.queue.getSlot(node)));
    // A mirror may lose its copy before it hears that the leader has passed the message on.
    if (hasAnyFlag(copyFlags, ACCOUNTED_FOR | CopyFlag.passedOn)) return;
    // A publisher would send an uncommitted message again. A delayed one is lost because the plugin does not.
    const isUncommitted = copies.queue.hasDelayedMessages && !hasFlag(copyFlags, CopyFlag.stored);
    if (isUncommitted && decisions.at(copies.endDecisions.get(sequence))?.kind === 'delay_ended') return;
    copies.endDecisions.set(
      sequence,
      decisions.add('destroyed', { timeUs, node, queue, rule, because, details: { why } }),
    );
  });

  journal.on(deliveryLost, ({ timeUs, publisher, sequence, queue, node, rule, because }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'delivery_lost');
    const copyFlags = copies.routed(sequence, 'delivery_lost');
    if (hasAnyFlag(copyFlags, CopyFlag.deliveries | CopyFlag.drained)) return;
    const end = decisions.add('delivery_lost', { timeUs, node, queue, rule, because });
    copies.endDecisions.set(sequence, end);
  });
}

/** Follows copies as they are stored, delivered and requeued. */
function watchWaiting(journal: Journal, accounts: Accounts, history: History): void {
  const { decisions } = accounts;
  const findRequeue = (copies: CopyAccount, sequence: number, copyFlags: number): Decision | null =>
    hasFlag(copyFlags, CopyFlag.requeued) ? decisions.at(copies.returnDecisions.get(sequence)) : null;
  journal.on(copyStored, ({ timeUs, publisher, sequence, queue, node, role, how, stage }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'copy_stored');
    const flagsBefore = copies.routed(sequence, 'copy_stored');
    const hasLeft = hasAnyFlag(flagsBefore, LEFT);
    const isAtClassicLeader = hasLeft && journal.text(role) === 'leader';
    // Every replica of a quorum queue is a member. Its leader is the one that commits.
    const isBack = isAtClassicLeader || (hasLeft && journal.text(stage) === 'commit');
    const copyFlags =
      isAtClassicLeader && hasFlag(flagsBefore, CopyFlag.finished)
        ? flagsBefore | CopyFlag.storedAgain
        : flagsBefore;
    const slot = copies.queue.getSlot(node);
    if (journal.text(how) === 'recover')
      copies.flags.set(sequence, copies.recovered(sequence, copyFlags, slot) | CopyFlag.recovered);
    else if (isBack) {
      // A message that left unseen waits for a consumer again.
      if (!hasAnyFlag(copyFlags, CopyFlag.deliveries | CopyFlag.several)) copies.queue.take(timeUs);
      copies.flags.set(sequence, copies.stored(sequence, copyFlags, slot) | CopyFlag.several);
    }
    // A replica that lags behind its leader brings no further instance.
    else if (hasLeft && !hasFlag(copyFlags, CopyFlag.several))
      copies.flags.set(sequence, copies.recovered(sequence, copyFlags, slot));
    else copies.flags.set(sequence, copies.stored(sequence, copyFlags, slot));
  });

  journal.on(copyTaken, ({ timeUs, publisher, sequence, queue, node, autoAck }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'copy_taken');
    const copyFlags = copies.routed(sequence, 'copy_taken');
    const taker = copies.taker(sequence, copyFlags);
    if (taker >= 0) {
      const before = copies.queue.nodes[taker]!;
      const last = findRequeue(copies, sequence, copyFlags);
      const decisionOnNode = [last, last?.basis].find((each) => each?.node === journal.text(node));
      const basis = (decisionOnNode ?? last)?.index ?? NO_DECISION;
      const state = encodeLeaderFlags(history, copies.queue.name, before, journal.text(node));
      const leader = history.queue(copies.queue.name).leaderships.get(journal.text(node));
      const isAnew = state !== 0 || hasFlag(copyFlags, CopyFlag.recovered);
      const since = isAnew ? (leader?.number ?? NO_RECORD) : NO_RECORD;
      const redelivery = decisions.add('taken_again', {
        timeUs,
        node,
        queue,
        because: since,
        details: { earlierNode: journal.intern(before) },
        basis,
        state,
      });
      copies.handOutDecisions.set(sequence, redelivery);
      if (countDeliveries(copyFlags) < 2) copies.repeatDecisions.set(sequence, redelivery);
    }
    copies.queue.lastTakenUs = timeUs;
    const slot = copies.queue.getSlot(node);
    copies.flags.set(sequence, copies.taken(sequence, copyFlags, slot) | (autoAck ? CopyFlag.autoAck : 0));
  });

  journal.on(copyRequeued, ({ timeUs, publisher, sequence, queue, node, rule, because }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'copy_requeued');
    const copyFlags = copies.routed(sequence, 'copy_requeued');
    if (hasFlag(copyFlags, CopyFlag.lockedUp)) copies.endDecisions.set(sequence, NO_DECISION);
    copies.flags.set(sequence, clearFlags(copyFlags, CopyFlag.lockedUp) | CopyFlag.requeued);
    // In a split-brain, each leader requeues its own instance, for a reason of its own.
    const last = countDeliveries(copyFlags) < 2 ? findRequeue(copies, sequence, copyFlags) : null;
    const rival = last?.node === journal.text(node) ? last.basis : last;
    const basis =
      rival?.kind === 'requeued' && history.queue(copies.queue.name).isLedBy(rival.node)
        ? rival.index
        : NO_DECISION;
    const requeue = decisions.add('requeued', { timeUs, node, queue, rule, because, basis });
    copies.returnDecisions.set(sequence, requeue);
  });

  journal.on(copyLockedUp, ({ timeUs, publisher, sequence, queue, node, rule, because }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'copy_locked_up');
    const copyFlags = copies.routed(sequence, 'copy_locked_up');
    copies.flags.set(sequence, copyFlags | CopyFlag.lockedUp);
    copies.endDecisions.set(sequence, decisions.add('locked_up', { timeUs, node, queue, rule, because }));
  });
}

/** Copies that a consumer or a link has finished. */
function watchFinishing(journal: Journal, accounts: Accounts, history: History): void {
  const { decisions } = accounts;
  const handOuts = new HandOuts(journal, accounts, history);
  journal.on(copyFinished, ({ timeUs, publisher, sequence, queue, node }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'copy_finished');
    const copyFlags = copies.routed(sequence, 'copy_finished');
    const handOut = handOuts.take(copies, sequence);
    const isForwarded = !hasAnyFlag(copyFlags, ACCOUNTED_FOR) && wasForwarded(copies, sequence);
    if (isForwarded) copies.queue.move(timeUs);
    // Nobody has answered this copy, so the acknowledgement was meant for another.
    const isUnanswered = !hasAnyFlag(copyFlags, ANSWERED);
    // An early acknowledgement can reach the broker after its consumer has lost the message.
    const isForgotten =
      hasFlag(copyFlags, CopyFlag.acked) &&
      decisions.at(copies.endDecisions.get(sequence))?.kind === 'delivery_lost';
    if ((!hasAnyFlag(copyFlags, ACCOUNTED_FOR) || isUnanswered) && !isForwarded && !isForgotten) {
      const requeue = hasFlag(copyFlags, CopyFlag.requeued)
        ? copies.returnDecisions.get(sequence)
        : NO_DECISION;
      const because = handOut?.interruption ?? decisions.at(requeue)?.because ?? NO_RECORD;
      const details = handOut?.details;
      const keepsTime = !hasFlag(copyFlags, CopyFlag.autoAck);
      copies.endDecisions.set(
        sequence,
        decisions.add('finished', { timeUs, node, queue, because, details, keepsTime }),
      );
    }
    const finished =
      copies.removedByLeader(sequence, copyFlags, copies.queue.getSlot(node)) |
      CopyFlag.finished |
      (isForwarded ? CopyFlag.passedOn : 0);
    // With automatic acknowledgement the copy is still on its way to the consumer. Its last requeue is kept, because
    // the requeue may explain a late delivery.
    const settled = !hasFlag(copyFlags, CopyFlag.autoAck) || countDeliveries(copyFlags) > 0;
    const isBack = hasFlag(copyFlags, CopyFlag.requeued) && !wasSentAgain(copies, sequence);
    if (settled && isBack) copies.returnDecisions.set(sequence, NO_DECISION);
    copies.flags.set(sequence, settled && isBack ? clearFlags(finished, CopyFlag.requeued) : finished);
    copies.finished(sequence, copyFlags);
  });

  journal.on(forwarded, ({ timeUs, publisher, sequence, queue, link, node, ackMode, rule }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'forwarded');
    const copyFlags = copies.routed(sequence, 'forwarded');
    const { ids } = copies.publisher;
    const forwardedAgainFlag = wasForwarded(copies, sequence) ? IdFlag.forwardedAgain : 0;
    const linkEnd = history.links.findLastEnd(journal.text(link))?.number ?? NO_RECORD;
    // A link that resumes after a freeze forwards what its successor has already forwarded, for the same reason.
    const forwardingCause =
      forwardedAgainFlag === 0 ? NO_RECORD : decisions.at(copies.endDecisions.get(sequence))!.because;
    const requeueCause =
      decisions.at(copies.returnDecisions.get(sequence))?.because || linkEnd || forwardingCause;
    ids.set(sequence, ids.get(sequence) | IdFlag.forwarded | forwardedAgainFlag);
    copies.endDecisions.set(
      sequence,
      decisions.add('forwarded', {
        timeUs,
        node,
        queue,
        rule,
        because: requeueCause,
        details: { link, ackMode },
      }),
    );
    copies.highestForwarded = Math.max(copies.highestForwarded, sequence);
    copies.queue.lastForwardedUs = timeUs;
    const isMoved = copies.queue.isStream || hasFlag(copyFlags, CopyFlag.finished);
    if (isMoved && countDeliveries(copyFlags) === 0) copies.queue.move(timeUs);
    // With automatic acknowledgement the source queue had finished the copy before the link received it.
    if (hasFlag(copyFlags, CopyFlag.finished)) copies.flags.set(sequence, copyFlags | CopyFlag.passedOn);
  });

  journal.on(linkDropped, ({ timeUs, publisher, sequence, queue, link, node, rule, because }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'link_dropped');
    const decided = { timeUs, node, queue, rule, because, details: { link } };
    copies.endDecisions.set(sequence, decisions.add('forwarded', decided));
  });

  function wasForwarded(copies: CopyAccount, sequence: number): boolean {
    return decisions.at(copies.endDecisions.get(sequence))?.kind === 'forwarded';
  }

  /**
   * True if the copy is a dead letter that was sent again. One of its two instances may be finished while the other is
   * still on its way.
   */
  function wasSentAgain(copies: CopyAccount, sequence: number): boolean {
    return decisions.at(copies.returnDecisions.get(sequence))?.kind === 'sent_again';
  }
}

/** Copies that expire, are dropped, rejected or purged, or become dead letters. */
function watchEndsBySettings(journal: Journal, accounts: Accounts, history: History): void {
  const { decisions } = accounts;
  journal.on(copyEnded, ({ timeUs, publisher, sequence, queue, node, how, rule }) => {
    const copies = accounts.copies(publisher, sequence, queue, 'copy_ended');
    const copyFlags = copies.routed(sequence, 'copy_ended');
    const metric =
      ENDED_AS.get(journal.text(how)) ??
      fail(`copy_ended of ${copies.formatName(sequence)} as ${journal.text(how)}`);
    // A purge after the workloads have ended is not counted, because closing the clients causes it.
    if (metric !== 'purged' || !accounts.isAfterEnd) {
      copies.queue.counts[metric] += 1;
      copies.publisher.workload.counts[metric] += 1;
    }
    if (countDeliveries(copyFlags) === 0) copies.queue.drop(timeUs);
    const ended = metric === 'dead_lettered' ? CopyFlag.passedOn : CopyFlag.ended;
    copies.flags.set(
      sequence,
      copies.removedByLeader(sequence, copyFlags, copies.queue.getSlot(node)) | ended,
    );
    if (metric === 'dead_lettered') {
      if (hasAnyFlag(copyFlags, ACCOUNTED_FOR)) return;
      copies.endDecisions.set(sequence, decisions.add('dead_lettered', { timeUs, node, queue, rule }));
      return;
    }
    const { ids } = copies.publisher;
    const id = ids.get(sequence);
    const isByLimit = metric === 'dropped_by_limit' || metric === 'expired';
    const isLater = isByLimit && countDeliveries(copyFlags) > 0 && !copies.queue.isStream;
    const after = id | IdFlag.ended | (isLater ? IdFlag.droppedLater : 0);
    if (after !== id) ids.set(sequence, after);
  });

  journal.on(deadLetterUnrouted, ({ timeUs, publisher, sequence, from, node, rule, queue, exchange }) => {
    const { endDecisions } = accounts.copies(publisher, sequence, from, 'dead_letter_unrouted');
    if (decisions.at(endDecisions.get(sequence))?.kind !== 'dead_lettered') return;
    const because = history.missingRoutes.findLoss(exchange, queue);
    endDecisions.set(
      sequence,
      decisions.add('letter_unrouted', {
        timeUs,
        node,
        queue: from,
        rule,
        because,
        details: { target: queue },
      }),
    );
  });
}

/** Bits of `Again`: the leader on `before` had handed the copy out, and the leader on `node` hands it out again. */
function encodeLeaderFlags(history: History, name: string, before: string, node: string): number {
  const queue = history.queue(name);
  const isOther = before !== node;
  const bothLead = isOther && queue.isLedBy(before) && queue.isLedBy(node);
  const ended = history.behind(queue.ends.get(before)?.because, 'outage');
  return (
    (bothLead ? Again.bothLead : 0) |
    (isOther && ended?.how === 'paused' ? Again.otherPaused : 0) |
    (queue.promotions.some((promotion) => promotion.node === node) ? Again.promoted : 0)
  );
}
