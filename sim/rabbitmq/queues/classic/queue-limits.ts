/**
 * Limits of a classic queue, applied by its leader: time to live at the head of the queue (BRK-39) and length (BRK-41).
 * Also dead-lettering of messages that expire, exceed the length or are rejected by a consumer (BRK-40). Mirrors apply
 * no limits: they repeat the leader's steps (MIR-10).
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { publishDeadLetter, takesDeadLetters } from '../../broker/policies/dead-letter.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import {
  computeTtlUs,
  NO_SETTINGS,
  readQueueSettings,
  saysNothing,
  type QueueSettings,
} from '../../broker/policies/queue-settings.ts';
import type { EventHandle } from '../../../kernel/virtual-clock.ts';
import type { DeathReason } from '../../../world/records/messages.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { BackingQueue } from './backing-queue.ts';
import type { QueueMessages } from './queue-messages.ts';
import { LimitCitations } from '../../broker/policies/limit-citations.ts';

const { BRK_39, BRK_40, BRK_41, BRK_68, BRK_69, BRK_80 } = rulesByName;

const US_PER_MS = 1_000;
/** Tolerance between timers: a running timer is kept if it is due at most this much later than the new one would be. */
const TIMER_SLACK_US = 1_000;
/** Processor time to make and route a dead letter. */
const DEAD_LETTER_COST_US = 40;

/** The reasons for which messages end, with the names that metrics have for them. */
const REASONS = { expired: 'expired', dropped_by_limit: 'maxlen', rejected: 'rejected' } as const;

export class QueueLimits {
  private settings: QueueSettings = NO_SETTINGS;
  private isBounded = false;
  private version = 0;
  private because = NO_RECORD;
  /** Messages whose expiration the queue cannot read when it dead-letters them (BRK-69). */
  private encoded: WeakSet<BasicMessage> | undefined;
  private timer: EventHandle = 0;
  private timerDueUs = 0;
  private citations: LimitCitations | undefined;

  constructor(private readonly limited: QueueMessages) {}

  get expiresUs(): number | null {
    return this.settings.expiresUs;
  }

  /** True if `configure` would change anything for a queue that was just recovered. */
  static needsConfiguring(record: QueueRecord, backingQueue: BackingQueue): boolean {
    return backingQueue.mayExpire || !saysNothing(readQueueSettings(record));
  }

  /**
   * Reads the settings from the record: at the start, after a promotion, and when the policy has changed. `because`
   * says why outdated settings apply (MIR-55).
   */
  configure(record: QueueRecord, because = NO_RECORD): void {
    this.because = because;
    const next = readQueueSettings(record);
    this.version += 1;
    this.stop();
    // Settings take effect one after the other: a queue that rejects publishes at its limit first drops messages
    // (BRK-41).
    this.settings = { ...next, overflow: this.settings.overflow };
    this.isBounded = next.maxLength !== null || next.maxLengthBytes !== null;
    this.dropHead();
    this.settings = next;
    this.dropHead();
    this.dropExpired();
  }

  stop(): void {
    this.limited.process.cancelTimer(this.timer);
    this.timer = 0;
  }

  // --- time to live -------------------------------------------------------------------------------------------

  /** Starts the time to live of a message that arrives now. Returns its expiry time, or 0 for never. */
  startTtl(message: BasicMessage): number {
    const ttlUs = computeTtlUs(this.settings.messageTtlUs, message);
    if (ttlUs === Infinity) return 0;
    if (this.settings.deadLetter !== null) message.due?.startTtl(this.limited.records.queue, ttlUs);
    return this.limited.process.vm.systemTimeUs + ttlUs;
  }

  /** True if a message that no consumer takes at once is not stored: no time to live, and no dead letters. */
  get dropsWhatNobodyTakes(): boolean {
    return this.settings.messageTtlUs === 0 && this.settings.deadLetter === null;
  }

  /** Records the expiry of a message that was never stored. */
  expireAtOnce(message: BasicMessage): void {
    this.limited.process.vm.markRule(BRK_39);
    this.drop(message, 'expired', BRK_39);
  }

  /** Removes expired messages at the head, and only there. Then sets a timer for the new head. */
  dropExpired(): void {
    const { backingQueue, process } = this.limited;
    if (!backingQueue.mayExpire) return;
    const nowUs = process.vm.systemTimeUs;
    const deadLetters = this.takesDeadLetters;
    const expired = backingQueue.takeExpired(nowUs, deadLetters);
    if (expired.length > 0) {
      process.vm.markRule(BRK_39);
      if (deadLetters) {
        for (const { message } of expired) this.deadLetter(message, 'expired');
        backingQueue.ack(expired.map(({ ackTag }) => ackTag));
      } else for (const { message } of expired) this.drop(message, 'expired', BRK_39);
    }
    this.watchHead(backingQueue.headExpiresAtUs);
  }

  private watchHead(expiresAtUs: number): void {
    if (expiresAtUs === 0) return;
    const { process } = this.limited;
    if (this.timer !== 0) {
      if (expiresAtUs + TIMER_SLACK_US >= this.timerDueUs) return;
      process.cancelTimer(this.timer);
    }
    const waitUs = Math.ceil((expiresAtUs - process.vm.systemTimeUs) / US_PER_MS) * US_PER_MS;
    this.timer = process.startTimer(waitUs, { type: 'drop_expired', version: this.version });
    this.timerDueUs = expiresAtUs;
  }

  onTimeout(version: number): void {
    if (version !== this.version) return;
    this.timer = 0;
    this.dropExpired();
  }

  // --- length -------------------------------------------------------------------------------------------------

  /** True if the queue is full and refuses this publish. Checked before the queue looks for a consumer. */
  refuses(message: BasicMessage): boolean {
    if (!this.isBounded || this.settings.overflow === 'drop-head') return false;
    const { length, readyBytes } = this.limited.backingQueue;
    const { maxLength, maxLengthBytes } = this.settings;
    return (
      (maxLength !== null && length + 1 > maxLength) ||
      (maxLengthBytes !== null && readyBytes + message.bodyBytes > maxLengthBytes)
    );
  }

  /** Refuses a publish. The message is dead-lettered if the overflow setting says so; otherwise it ends here. */
  refuse(message: BasicMessage): void {
    const { process, records } = this.limited;
    process.vm.markRule(BRK_41);
    if (this.settings.overflow === 'reject-publish-dlx' && this.takesDeadLetters) {
      this.deadLetter(message, 'maxlen');
    } else this.cite(records.refused(message, BRK_41), message, 'maxlen');
  }

  beforePublish(message: BasicMessage): void {
    const { context, backingQueue } = this.limited;
    if (message.properties.expirationMs === undefined || !context.config.leavesBacklogEncoded) return;
    if (backingQueue.length > 0) (this.encoded ??= new WeakSet()).add(message);
  }

  afterPublish(expiresAtUs: number): void {
    const dropped = this.isBounded && this.dropHead();
    if (!dropped && expiresAtUs === 0) return;
    const isAlone = this.limited.backingQueue.length === 1;
    // The head has changed only if a message was dropped or if the new message is the head.
    if (dropped ? !isAlone || expiresAtUs !== 0 : isAlone) this.dropExpired();
  }

  afterRequeue(): void {
    if (this.isBounded) this.dropHead();
    this.dropExpired();
  }

  /** A consumer that leaves without messages counts as an empty requeue (BRK-80). */
  afterConsumerLeft(): void {
    const { backingQueue, process } = this.limited;
    const { length } = backingQueue;
    this.afterRequeue();
    if (backingQueue.length < length) process.vm.markRule(BRK_80);
  }

  /** Drops the oldest messages until the queue is within its limits (BRK-41). Returns true if any was dropped. */
  private dropHead(): boolean {
    if (!this.isBounded || this.settings.overflow !== 'drop-head') return false;
    const { backingQueue, process } = this.limited;
    let dropped = false;
    while (this.isOverfull(backingQueue)) {
      dropped = true;
      process.vm.markRule(BRK_41);
      const deadLetters = this.takesDeadLetters;
      const { message, ackTag } = backingQueue.fetch(deadLetters)!;
      if (deadLetters) {
        this.deadLetter(message, 'maxlen');
        backingQueue.ack([ackTag]);
      } else this.drop(message, 'dropped_by_limit', BRK_41);
    }
    return dropped;
  }

  private isOverfull({ length, readyBytes }: BackingQueue): boolean {
    const { maxLength, maxLengthBytes } = this.settings;
    return (
      (maxLength !== null && length > maxLength) || (maxLengthBytes !== null && readyBytes > maxLengthBytes)
    );
  }

  // --- dead letters -------------------------------------------------------------------------------------------

  /** Counts a failed delivery for each of these messages. Only their dead letters show the count (BRK-68). */
  countFailures(ackTags: readonly number[]): void {
    const { context, backingQueue } = this.limited;
    if (!context.config.classicQueuesCountFailures) return;
    if (this.settings.deadLetter !== null) context.vm.markRule(BRK_68);
    for (const ackTag of ackTags) backingQueue.countFailure?.(ackTag);
  }

  /** Ends messages that a consumer rejected without requeue. Returns false if one to dead-letter is unknown. */
  reject(ackTags: readonly number[], decidedBy: Rule): boolean {
    const { backingQueue } = this.limited;
    const deadLetters = this.takesDeadLetters;
    const ordered = deadLetters ? (backingQueue.orderRejected?.(ackTags) ?? ackTags) : ackTags;
    for (const [index, ackTag] of ordered.entries()) {
      const message = backingQueue.outstanding(ackTag);
      if (message === undefined && deadLetters) {
        backingQueue.ack(ordered.slice(0, index));
        return false;
      }
      if (message === undefined) continue;
      if (deadLetters) this.deadLetter(message, 'rejected');
      else this.drop(message, 'rejected', decidedBy);
    }
    backingQueue.ack(ackTags);
    return true;
  }

  private cite(record: RecordNumber, message: BasicMessage, reason: DeathReason): void {
    const { journal, queue } = this.limited.records;
    this.citations ??= new LimitCitations(journal, queue);
    this.citations.cite(record, message, reason, this.settings, this.because);
  }

  private get takesDeadLetters(): boolean {
    return takesDeadLetters(this.limited.context, this.settings.deadLetter);
  }

  /** Ends a message of a queue without dead letters. */
  private drop(message: BasicMessage, how: keyof typeof REASONS, decidedBy: Rule): void {
    const { context, records } = this.limited;
    this.cite(records.ended(message, how, decidedBy, REASONS[how]), message, REASONS[how]);
    context.counters?.died('classic', 'disabled', REASONS[how]);
  }

  private deadLetter(message: BasicMessage, reason: DeathReason): void {
    const { context, process, records, queue } = this.limited;
    context.counters?.died('classic', 'at_most_once', reason);
    process.spend(DEAD_LETTER_COST_US);
    this.cite(records.ended(message, 'dead_lettered', BRK_40, reason), message, reason);
    let dead = message;
    if (this.encoded?.has(message) === true) {
      context.vm.markRule(BRK_69);
      dead = dead.replaceProperties({ ...dead.properties, expirationMs: undefined });
    }
    publishDeadLetter(context, process, dead, reason, this.settings.deadLetter!, queue);
  }
}
