/**
 * Settles the accounts after the run: each message and each of its copies in a queue gets its outcome, each affected
 * message gets its cause, and the sums are checked. Messages are settled in ranges with equal histories.
 */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { QueueGone } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { fail } from '../../../kernel/invariant.ts';
import { CHANNEL_LOSS_WAITS } from '../../../world/records/reasons.ts';
import { NO_DECISION } from '../../facts/messages/decisions.ts';
import { hasAllFlags, hasAnyFlag, hasFlag } from '../../facts/messages/flags.ts';
import { CauseIndex, type IdRange } from './cause-index.ts';
import { CauseTally } from './cause-tally.ts';
import { findMoveCause, findRepeatCause } from './causes-repeated.ts';
import {
  findCauseAtEnd,
  findGapCause,
  findResumptionCause,
  findLockingCause,
  findStarvingCause,
  findSynchronisingCause,
  findWaitingCause,
} from './causes-stuck.ts';
import { type Cause, UNEXPLAINED } from './cause.ts';
import { LossClock } from '../../facts/jobs/loss-clock.ts';
import { findStrandingCause } from './lost-while-delayed.ts';
import { LossCauses } from './causes-lost.ts';
import type { UnroutableSummary } from '../../result/result.ts';
import type { Accounts, CopyAccount, PublisherAccount } from '../../facts/messages/accounts.ts';
import { type CopyFate, decideFate } from '../../facts/messages/copy-fate.ts';
import { hasFailedSession, isDirectReply, wasForNobody } from '../../facts/messages/for-nobody.ts';
import {
  CopyFlag,
  COUNTED_DELIVERIES_MAX,
  countDeliveries,
  IdFlag,
} from '../../facts/messages/message-flags.ts';
import { MESSAGE_EVENTS_MAX, type MessageSeries } from './message-series.ts';
import type { QueueEnd } from '../../facts/messages/queue-end.ts';
import type { Followed, Stays } from '../../facts/messages/stays.ts';
import type { SkippedRange } from '../../facts/messages/stream-readers.ts';
import {
  type RangeCopies,
  findLastForwarding,
  type MessageRange,
  walkMessageRanges,
} from '../../facts/messages/message-range.ts';

/** The end of the run, as far as the ledger needs it. */
export interface EndOfRun {
  readonly endUs: number;
  /** A limit ended the run while messages were still under way. */
  readonly brokenOff: boolean;
  readonly stays: Stays;
  /** The state of a queue at the end; null if the queue does not exist. */
  readonly queue: (name: string) => QueueEnd | null;
  readonly estimatePublishUs: (publisher: PublisherAccount, sequence: number) => number;
  /** True if the message was published so shortly before the end that it may still have been in flight. */
  readonly isLastMoment: (publisher: PublisherAccount, sequence: number) => boolean;
}

/** A message with one of these flags is not lost: it arrived, was returned, or ended as intended (`IdFlag.ended`). */
const SAFE = IdFlag.delivered | IdFlag.drained | IdFlag.ended | IdFlag.returned;

/** A consumer has handled a copy with one of these flags. */
const HANDLED = CopyFlag.acked | CopyFlag.autoAck;

export class Outcomes {
  readonly index = new CauseIndex();
  /**
   * The affected messages, in one group for each cause and queue. `Ledger.close` returns them as `groups`, the worst
   * first, and `traceCauses` makes the causes of the run from them.
   */
  readonly groups = new CauseTally(this.index);
  /** Causes of messages that no queue was meant to take. */
  readonly unroutable = new CauseTally();
  /** Causes of messages that one queue lost and another queue had. */
  readonly lostFromQueues = new CauseTally(this.index);
  /** Messages that any queue delivered more than once, and messages that wait and that no consumer has received. */
  readonly distinct = { duplicated: 0, waiting: 0 };
  private readonly byExchange = new Map<
    string,
    { -readonly [Key in keyof UnroutableSummary]: UnroutableSummary[Key] }
  >();
  private readonly queueEnds = new Map<CopyAccount, QueueEnd | null>();
  /** The queues that consumers of a queue consumed before they moved, by the name of the queue. */
  private readonly followers = new Map<string, readonly Followed[]>();
  /** Causes of repeats. The key holds everything on which a cause depends, so equal cases are examined once. */
  private readonly repeats = new Map<string, Cause>();
  readonly lossClock = new LossClock();
  private readonly losses: LossCauses;

  constructor(
    private readonly accounts: Accounts,
    private readonly history: History,
    private readonly series: MessageSeries,
    private readonly end: EndOfRun,
  ) {
    this.losses = new LossCauses(
      accounts.decisions,
      history,
      this.queueEnds,
      end.endUs,
      end.estimatePublishUs,
    );
  }

  /** The messages that no queue was meant to take, by exchange and client. Most messages come first. */
  get unroutableSummaries(): readonly UnroutableSummary[] {
    return [...this.byExchange.values()].toSorted((a, b) => b.messages - a.messages);
  }

  /** Gives every message its outcome and cause. Throws InvariantError if a sum does not match. */
  settle(gaps: readonly SkippedRange[] = []): void {
    for (const publisher of this.accounts.publishers) this.settlePublisher(publisher);
    for (const gap of gaps) this.settleGap(gap);
  }

  private settlePublisher(publisher: PublisherAccount): void {
    const { name, copyAccounts, publishedIds } = publisher;
    for (const account of copyAccounts) this.queueEnds.set(account, this.end.queue(account.queue.name));
    const copiesSettled = new Map<CopyAccount, number>();
    const channelLoss = this.history.waits
      .list('client', name)
      .findLast(({ kind, fromUs }) => CHANNEL_LOSS_WAITS.has(kind) && fromUs < this.end.endUs);
    let idsSettled = 0;

    walkMessageRanges(publisher, (range) => {
      const { copies, count } = range;
      const copyOutcomes = copies.map((copy) => this.settleCopy(copy, range));
      this.countDuplicates(range);
      this.countMessages(range, copyOutcomes);
      noteUnanswered(range, channelLoss?.fromUs ?? -Infinity);
      this.settleMessages(range, copyOutcomes);
      idsSettled += count;
      for (const { account } of copies) copiesSettled.set(account, (copiesSettled.get(account) ?? 0) + count);
    });

    if (idsSettled !== publishedIds)
      fail(`conservation: ${name} published ${publishedIds} ids, ${idsSettled} have a fate`);
    for (const account of copyAccounts) {
      const { queue, routedCopies } = account;
      const settled = copiesSettled.get(account) ?? 0;
      if (settled !== routedCopies)
        fail(`conservation: ${routedCopies} copies of ${name} in ${queue.name}, ${settled} have a fate`);
    }
  }

  // --- messages --------------------------------------------------------------------------------------------------

  /**
   * Decides whether the messages are safe, unreachable or lost. `copyOutcomes` has the outcome of each copy. Lost
   * messages get their cause from `LossCauses`.
   */
  private settleMessages(stretch: MessageRange, copyOutcomes: readonly CopyFate[]): void {
    const { publisher, flags, count, isConfirmed, copies } = stretch;
    const { counts } = publisher.workload;
    const isWaiting = copyOutcomes.includes('waiting') || copyOutcomes.includes('delayed');
    if (hasAnyFlag(flags, SAFE) || isWaiting) return this.countLostFromQueues(stretch, copyOutcomes);
    if (this.end.brokenOff && this.isUnderWay(stretch)) return;
    if (this.wasForNobody(stretch)) return this.countForNobody(stretch);
    if (copies.length > 0 && copies.every((copy) => this.cameAfterLastUser(copy, stretch))) return;
    const metric = isConfirmed ? 'confirmed_lost' : 'unconfirmed_lost';
    const unreachable = copies.find((_, index) => copyOutcomes[index] === 'unreachable');
    if (unreachable !== undefined) {
      counts[metric] += count;
      if (!isConfirmed && hasFlag(flags, IdFlag.nacked))
        this.indexLostCopies(stretch, copyOutcomes, unreachable.account.queue.name, stretch);
      return this.countUnreachable(unreachable, stretch);
    }
    // A message that was delivered with automatic acknowledgement had left its queue before the run ended.
    const wasHandedOut =
      isConfirmed &&
      copies.every(({ endDecision }) => this.accounts.decisions.at(endDecision)?.kind !== 'destroyed');
    for (const { cause: found, queue, range } of this.losses.listLosses(stretch)) {
      // Closing the clients and draining the queues only observes what the run has left.
      const isAfterEnd =
        found.outcome === 'lost' &&
        found.decision.record !== NO_RECORD &&
        found.timeUs >= this.end.endUs &&
        !wasHandedOut;
      if (isAfterEnd && !isConfirmed && this.end.isLastMoment(publisher, range.from)) continue;
      const cause = isAfterEnd
        ? findCauseAtEnd(
            found,
            { publisher: publisher.name, queue, isConfirmed, hasConfirms: publisher.hasConfirms },
            this.history,
            this.end.endUs,
          )
        : found;
      counts[metric] += range.to - range.from;
      const group = this.groups.add(cause, queue, range, isConfirmed);
      if (!isAfterEnd && queue !== '' && (isConfirmed || !publisher.hasConfirms))
        this.indexLostCopies(stretch, copyOutcomes, queue, range);
      for (const part of this.series.settleLoss(group, cause, range, isConfirmed))
        this.lossClock.add(publisher, {
          from: part.from,
          to: part.from + part.count,
          queue,
          timeUs: part.atUs,
        });
      if (isConfirmed) continue;
      if (hasFlag(flags, IdFlag.nacked)) group.nacked += range.to - range.from;
      else if (this.wasNeverRead(stretch, cause)) group.unread += range.to - range.from;
    }
  }

  /**
   * A message counts under one `deciding` queue, but each subscriber needs its own queue's cause. So does a nack if
   * the message is also in a queue that is unavailable.
   */
  private indexLostCopies(
    stretch: MessageRange,
    copyOutcomes: readonly CopyFate[],
    deciding: string,
    range: IdRange,
  ): void {
    for (const [nth, copy] of stretch.copies.entries()) {
      if (copyOutcomes[nth] !== 'lost' || copy.account.queue.name === deciding) continue;
      const { cause, queue, hasGoneOn } = this.losses.judgeCopy(copy, stretch, stretch.publishEnd);
      if (!hasGoneOn && cause.hazard !== UNEXPLAINED) this.index.add(cause, queue, range);
    }
  }

  /** True if the messages were still in their publisher's connection when the workloads ended. */
  private wasNeverRead({ copies, publishEnd }: MessageRange, { outcome }: Cause): boolean {
    const end = this.accounts.decisions.at(publishEnd);
    const wasDroppedAtEnd = end?.kind === 'publish_dropped' && end.timeUs > this.end.endUs;
    return copies.length === 0 && (outcome === 'stuck' || wasDroppedAtEnd);
  }

  /** Adds messages to the metrics that do not depend on whether the messages are lost. */
  private countMessages(range: MessageRange, copyOutcomes: readonly CopyFate[]): void {
    const { publisher, flags, count } = range;
    if (hasFlag(flags, IdFlag.drained) && !hasFlag(flags, IdFlag.delivered))
      publisher.workload.counts.drained += count;
    if (
      !hasFlag(flags, IdFlag.delivered) &&
      (copyOutcomes.includes('drained') || copyOutcomes.includes('waiting'))
    )
      this.distinct.waiting += count;
    if (hasFlag(flags, IdFlag.droppedLater)) countDroppedLater(range, copyOutcomes);
    this.countHeldBack(range);
  }

  /** Counts messages in a queue that no client can read. */
  private countUnreachable({ account, endDecision }: RangeCopies, range: MessageRange): void {
    const { history } = this;
    const { endUs } = this.end;
    const { name } = account.queue;
    const queue = history.queue(name);
    const erased = this.accounts.decisions.at(endDecision);
    const findQueueCause = (): Cause =>
      this.queueEnds.get(account)?.heldUp === true
        ? findSynchronisingCause(queue, history, endUs)
        : findWaitingCause(queue, erased, history, endUs);
    const cause = erased?.kind === 'delay_stranded' ? findStrandingCause(erased, history) : findQueueCause();
    range.publisher.workload.counts.unreachable += range.count;
    const group = this.groups.add(cause, name, range, range.isConfirmed);
    this.series.settleLoss(group, cause, range, range.isConfirmed);
  }

  /** True if no queue was meant to take the messages. */
  private wasForNobody({ copies, publishEnd }: MessageRange): boolean {
    if (copies.length === 0) return wasForNobody(this.accounts.decisions.at(publishEnd), this.history);
    return copies.every(({ account }) => isDirectReply(account.queue.name));
  }

  private countForNobody(stretch: MessageRange): void {
    const { publisher, publishEnd, count, isConfirmed } = stretch;
    const { counts, name: workload } = publisher.workload;
    const exchange = this.accounts.decisions.at(publishEnd)?.exchange ?? '';
    const none = { exchange, workload, messages: 0, confirmed: 0 };
    const metrics = getOrInsert(this.byExchange, `${workload} ${exchange}`, () => none);
    counts.unroutable += count;
    metrics.messages += count;
    if (isConfirmed) metrics.confirmed += count;
    for (const { cause, queue, range } of this.losses.listLosses(stretch)) {
      const group = this.unroutable.add(cause, queue, range, isConfirmed);
      // Only the events of the first messages need these times.
      if (group.dated.length < MESSAGE_EVENTS_MAX) this.series.dateLoss(group, cause, range);
    }
  }

  /** Counts messages that are safe, but lost from one of the queues to which they came. */
  private countLostFromQueues(range: MessageRange, copyOutcomes: readonly CopyFate[]): void {
    if (this.end.brokenOff || !copyOutcomes.includes('lost')) return;
    const { publisher, count, copies, isConfirmed } = range;
    const lost = copies.filter(
      (copy, index) => copyOutcomes[index] === 'lost' && !this.cameTooLate(copy, range),
    );
    if (lost.length > 0) publisher.workload.counts.lost_from_queue += count;
    for (const copy of lost) {
      copy.account.queue.counts.lost_from_queue += count;
      const { cause, queue } = this.losses.judgeCopy(copy, range, range.publishEnd);
      const group = this.lostFromQueues.add(cause, queue, range, isConfirmed);
      for (const { from, count: size, atUs } of this.series.dateLoss(group, cause, range))
        this.lossClock.add(copy.account, { from, to: from + size, queue, timeUs: atUs });
    }
  }

  /** Counts messages that a working queue kept from its consumers. At best a new consumer could have received them. */
  private countHeldBack(range: MessageRange): void {
    const { publisher, count, isConfirmed } = range;
    for (const { account, flags, endDecision } of range.copies) {
      const queue = this.history.queue(account.queue.name);
      if (queue.leftOut === null || hasAnyFlag(flags, CopyFlag.ended | CopyFlag.passedOn)) continue;
      const isLocked = hasFlag(flags, CopyFlag.lockedUp) && !hasFlag(flags, CopyFlag.finished);
      const locked = isLocked ? this.accounts.decisions.at(endDecision) : null;
      const starves = hasFlag(range.flags, IdFlag.delivered) ? null : queue.starvedBy;
      if (locked === null && starves === null) continue;
      account.queue.counts.held_back += count;
      publisher.workload.counts.held_back += count;
      const cause = locked
        ? findLockingCause(queue, locked, this.history)
        : findStarvingCause(queue, starves!, this.history);
      this.groups.add(cause, queue.name, range, isConfirmed);
      return;
    }
  }

  /** True if the messages were under way to a queue, or from a queue to a consumer: no record mentions their end. */
  private isUnderWay({ flags, publishEnd, copies }: MessageRange): boolean {
    if (hasFlag(flags, IdFlag.nacked) || publishEnd !== NO_DECISION) return false;
    return copies.every(({ endDecision }) => {
      const decision = this.accounts.decisions.at(endDecision);
      if (decision === null || decision.kind === 'finished' || decision.kind === 'forwarded') return true;
      return (
        (decision.kind === 'letter_sent' || decision.kind === 'delay_ended') && decision.because === NO_RECORD
      );
    });
  }

  /** Counts the missed messages of a gap: messages that were in the stream and that the consumer has not read since. */
  private settleGap({ copies, isRead, client, from, to, decision }: SkippedRange): void {
    const { publisher, queue } = copies;
    const workloadCounts = this.accounts.workload(client).counts;
    const cause =
      typeof decision === 'number'
        ? findGapCause(this.accounts.decisions.at(decision)!, queue.name, this.history)
        : findResumptionCause(this.accounts.journal.text(client), queue.name, decision, this.history);
    const atJump = { publisher, cause, atUs: cause.timeUs, untilUs: cause.timeUs, isNacked: false };
    for (let sequence = from; sequence < to; sequence += 1) {
      const copyFlags = copies.flags.get(sequence);
      const wasThere = copies.holders(sequence, copyFlags) !== 0 || hasFlag(copyFlags, CopyFlag.ended);
      if (!wasThere || isRead(sequence)) continue;
      workloadCounts.missed += 1;
      queue.counts.missed += 1;
      const isConfirmed = hasFlag(publisher.ids.get(sequence), IdFlag.confirmed);
      const range = { publisher, from: sequence, to: sequence + 1 };
      const { dated } = this.groups.add(cause, queue.name, range, isConfirmed);
      const last = dated.at(-1);
      if (last?.cause === cause && last.isConfirmed === isConfirmed && last.from + last.count === sequence)
        dated[dated.length - 1] = { ...last, count: last.count + 1 };
      else dated.push({ ...atJump, from: sequence, count: 1, isConfirmed });
    }
  }

  // --- copies ----------------------------------------------------------------------------------------------------

  /** Counts the copies in one queue, and returns their outcome. */
  private settleCopy(copy: RangeCopies, range: MessageRange): CopyFate {
    const { account, flags } = copy;
    const found = decideFate(
      flags,
      account,
      range.from,
      range.to,
      this.queueEnds.get(account)!,
      this.history,
    );
    const queueOutcome = found === 'lost' && this.wasQueuedAtEnd(copy) ? 'waiting' : found;
    // A dead letter is not lost while its source queue keeps it to send it again.
    const isKept = hasFlag(range.flags, IdFlag.letterKept) && hasFlag(flags, CopyFlag.deadLetter);
    const delayed = queueOutcome === 'lost' ? this.findDelayedOutcome(copy) : undefined;
    const copyOutcome = delayed ?? (queueOutcome === 'lost' && isKept ? 'passed_on' : queueOutcome);
    countCopies(copy, copyOutcome, range, delayed === undefined);
    if (countDeliveries(flags) >= 2) this.countRepeat(copy, range);
    // The copy counts as delivered. Its job is lost only if the consumer then fails to process it.
    const isUnanswered = countDeliveries(flags) > 0 && !hasAnyFlag(flags, HANDLED);
    if (isUnanswered && this.accounts.decisions.at(copy.endDecision)?.kind === 'finished')
      this.index.add(this.losses.judgeCopy(copy, range, range.publishEnd).cause, account.queue.name, range);
    this.indexForwardedCopy(copy, range);
    return copyOutcome;
  }

  /**
   * What a link forwards without a confirm may never arrive. If a consumer of another queue got the message, it does
   * not count as lost here, but the subscribers behind the link still need the cause.
   */
  private indexForwardedCopy(copy: RangeCopies, range: MessageRange): void {
    const { kind, ackMode } = this.accounts.decisions.at(copy.endDecision) ?? {};
    const isUnprotected = kind === 'forwarded' && (ackMode === 'on-publish' || ackMode === 'no-ack');
    if (!isUnprotected || !hasFlag(range.flags, IdFlag.delivered)) return;
    const { cause, queue } = this.losses.judgeCopy(copy, range, range.publishEnd);
    this.index.add(cause, queue, range, 'own_queue');
  }

  /** The outcome of a copy that the delayed message plugin still has at the end. */
  private findDelayedOutcome({ endDecision }: RangeCopies): CopyFate | undefined {
    const kind = this.accounts.decisions.at(endDecision)?.kind;
    if (kind === 'delay_pending') return 'delayed';
    return kind === 'delay_stranded' ? 'unreachable' : undefined;
  }

  /** True if the copy went with a temporary queue only because the run closed its clients. */
  private wasQueuedAtEnd({ account, endDecision }: RangeCopies): boolean {
    const end = this.accounts.decisions.at(endDecision);
    const isAfterEnd = end?.kind === 'destroyed' && end.timeUs >= this.end.endUs;
    return isAfterEnd && this.history.queue(account.queue.name).endedInTeardown;
  }

  private countRepeat(copy: RangeCopies, range: MessageRange): void {
    const { decisions } = this.accounts;
    const queue = copy.account.queue.name;
    const queues = range.copies.length;
    const forwarded = findLastForwarding(range, decisions, copy);
    const republished = range.publisher.repeats.get(range.from);
    const publisherProtocol = this.history.protocols.of(range.publisher.name)?.name;
    const wasRetained = this.history.protocols.gotRetained(queue, range.publisher.name, range.from);
    const key = `${queue} ${range.flags} ${copy.flags} ${copy.repeatDecision} ${queues} ${forwarded} ${republished} ${publisherProtocol} ${wasRetained}`;
    const cause = getOrInsert(this.repeats, key, () =>
      findRepeatCause({
        idFlags: range.flags,
        copyFlags: copy.flags,
        queues,
        publisherProtocol,
        wasRetained,
        queue: this.history.queue(queue),
        history: this.history,
        endUs: this.end.endUs,
        again: decisions.at(copy.repeatDecision),
        forwarded: decisions.at(forwarded),
        republished: decisions.at(republished),
      }),
    );
    const group = this.groups.add(cause, queue, range, range.isConfirmed);
    this.series.settleDuplicates(group, cause, copy.account, range);
  }

  private countDuplicates(range: MessageRange): void {
    let isDuplicated = false;
    for (const copy of range.copies)
      if (countDeliveries(copy.flags) >= 2 || this.countRepeatAfterMove(copy, range)) isDuplicated = true;
    if (isDuplicated) this.distinct.duplicated += range.count;
  }

  /**
   * Counts messages that consumers got from a queue and again from its namesake in their new cluster. Returns true if
   * these are such messages.
   */
  private countRepeatAfterMove(copy: RangeCopies, range: MessageRange): boolean {
    const { publisher, count, copies } = range;
    if (publisher.copyAccounts.length < 2 || countDeliveries(copy.flags) !== 1) return false;
    const { name, counts } = copy.account.queue;
    const wasDelivered = ({ former }: Followed): boolean =>
      copies.some(({ account, flags }) => account.queue.name === former && countDeliveries(flags) > 0);
    const followed = getOrInsert(this.followers, name, () => this.end.stays.followedTo(name)).find(
      wasDelivered,
    );
    if (followed === undefined) return false;
    counts.duplicated += count;
    this.accounts.workload(copy.account.lastDeliveredTo).counts.duplicated += count;
    const { decisions } = this.accounts;
    const cause = findMoveCause(followed, {
      queue: this.history.queue(name),
      history: this.history,
      forwarded: decisions.at(findLastForwarding(range, decisions, copy)),
      republished: decisions.at(publisher.repeats.get(range.from)),
    });
    const group = this.groups.add(cause, name, range, range.isConfirmed);
    this.series.settleDuplicates(group, cause, copy.account, range);
    return true;
  }

  /**
   * True if the copy was on its way when its queue was deleted, because the queue's last user had disconnected cleanly.
   */
  private cameAfterLastUser(copy: RangeCopies, range: MessageRange): boolean {
    const { history } = this;
    const end = this.accounts.decisions.at(range.publishEnd);
    const { name, durable } = history.queue(copy.account.queue.name);
    return (
      !hasFailedSession(name, [end], history) &&
      this.cameTooLate(
        copy,
        range,
        (gone) => (gone.why !== 'deleted' || !durable) && history.queues.wasLeft(gone),
      )
    );
  }

  /**
   * True if the copy was on its way when its queue was given up (`QueueHistories.wasGivenUp`). The queue did not lose
   * such a copy, just as it did not lose messages that were published a moment later.
   */
  private cameTooLate(
    { account, flags, endDecision }: RangeCopies,
    { publisher, from }: MessageRange,
    isIntended = (gone: QueueGone) => this.history.queues.wasGivenUp(gone),
  ): boolean {
    if (hasFlag(flags, CopyFlag.stored) || endDecision !== NO_DECISION) return false;
    const queue = this.history.queue(account.queue.name);
    if (queue.endedInTeardown && this.end.isLastMoment(publisher, from)) return true;
    const gone = queue.findDeletionAt(this.end.estimatePublishUs(publisher, from));
    return gone !== undefined && isIntended(gone);
  }
}

/** No answer comes for a publish whose channel or connection is gone, unless it is published again. */
function noteUnanswered({ publisher, flags, from, to }: MessageRange, channelLostUs: number): void {
  if (hasFlag(flags, IdFlag.confirmed)) return;
  const { times, connectionsLost, unanswered } = publisher;
  const sentUs = times.of(to - 1);
  // A nacked publish has no stored time unless it was sent again, and so awaits no answer.
  if (hasFlag(flags, IdFlag.nacked) && sentUs < 0) return;
  const firstOnConnection = (connectionsLost.at(-1)?.highest ?? -1) + 1;
  const isRepublished = hasFlag(flags, IdFlag.republished);
  if (!isRepublished && (to <= firstOnConnection || sentUs <= channelLostUs)) return;
  const firstUs = times.of(isRepublished ? from : Math.max(from, firstOnConnection));
  publisher.unanswered = {
    fromUs: unanswered?.fromUs ?? Math.max(firstUs, channelLostUs),
    untilUs: Math.max(sentUs, unanswered?.untilUs ?? sentUs),
  };
}

/** Counts the dead letters that only came when the clients were closed. Nobody has waited for them. */
function countLateArrivals({ cameAfterEnd }: RangeCopies['account'], { from, count }: MessageRange): number {
  if (cameAfterEnd.size === 0) return 0;
  let late = 0;
  for (let sequence = from; sequence < from + count; sequence += 1) if (cameAfterEnd.has(sequence)) late += 1;
  return late;
}

/**
 * Adds copies to the metrics of their queue, with the answers that the publisher received for them. Without `wasSent`,
 * the delayed message plugin still has them, so they are not a backlog of the queue.
 */
function countCopies(copy: RangeCopies, copyOutcome: CopyFate, range: MessageRange, wasSent: boolean): void {
  const { queue, highestDelivered, highestForwarded } = copy.account;
  const { from, count, isConfirmed } = range;
  const { counts, isStream } = queue;
  if (isConfirmed) counts.confirmed += count;
  if (hasFlag(range.flags, IdFlag.nacked)) counts.nacked += count;
  if (hasAnyFlag(range.flags, IdFlag.returned | IdFlag.returnedDelayed)) counts.returned += count;
  const isOnlyDrained = copyOutcome === 'drained' && countDeliveries(copy.flags) === 0;
  if (isOnlyDrained) counts.drained += count;
  else if (copyOutcome === 'drained' && !isStream) queue.returned += count;
  if (copyOutcome === 'unreachable') counts.unreachable += count;
  if (!isStream && isSpinning(copy)) queue.spinning += count;
  if (isCircling(copy, range)) queue.circling += count;
  if (wasSent && isStream && from > highestForwarded && copyOutcome !== 'lost' && copyOutcome !== 'ended') {
    const { unforwarded } = queue;
    unforwarded.messages += count - countLateArrivals(copy.account, range);
    unforwarded.oldestUs = Math.min(unforwarded.oldestUs, range.publisher.times.about(from));
  }
  // Nobody waits for messages of a stream that its consumers have skipped.
  const isPassedOver = isStream && from < highestDelivered;
  if (
    wasSent &&
    !isPassedOver &&
    (copyOutcome === 'waiting' || copyOutcome === 'unreachable' || isOnlyDrained)
  ) {
    queue.left += count - countLateArrivals(copy.account, range);
    if (isStream && from <= highestForwarded) queue.leftByLink += count;
  }
  if (copyOutcome === 'unreachable' || (copyOutcome === 'lost' && !isDirectReply(queue.name)))
    counts[isConfirmed ? 'confirmed_lost' : 'unconfirmed_lost'] += count;
}

/** True if the copies were delivered again and again, and never acknowledged or removed. */
function isSpinning({ flags }: RangeCopies): boolean {
  const isOver = hasAnyFlag(flags, HANDLED | CopyFlag.ended | CopyFlag.passedOn);
  return countDeliveries(flags) === COUNTED_DELIVERIES_MAX && !isOver;
}

/** True if the messages came back to this queue as dead letters repeatedly, and nobody has handled them yet. */
function isCircling(copy: RangeCopies, range: MessageRange): boolean {
  return (
    countDeliveries(copy.flags) === COUNTED_DELIVERIES_MAX &&
    hasAllFlags(copy.flags, CopyFlag.passedOn | CopyFlag.deadLetter) &&
    hasFlag(range.flags, IdFlag.drained) &&
    !isHandled(range)
  );
}

function isHandled({ copies }: MessageRange): boolean {
  return copies.some(({ flags }) => hasAnyFlag(flags, HANDLED));
}

/** Counts messages that came back from consumers and were then dropped, unless somebody handled them or still can. */
function countDroppedLater(range: MessageRange, copyOutcomes: readonly CopyFate[]): void {
  const { publisher, count } = range;
  if (isHandled(range) || hasFlag(range.flags, IdFlag.drained) || copyOutcomes.includes('waiting')) return;
  publisher.workload.counts.dropped_after_return += count;
  for (const { account, flags } of range.copies)
    if (hasFlag(flags, CopyFlag.ended)) account.queue.counts.dropped_after_return += count;
}
