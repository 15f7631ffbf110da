/**
 * A publishing application on its channel: it publishes the turns that are due, and handles confirms, returns and
 * transactions.
 *
 * The reliable publisher (CLI-19) keeps unconfirmed messages and publishes them again with the same id. After the loss
 * of a channel this happens at once on the new channel. Messages that the broker has refused wait for `reconnect`, so
 * that a broker that refuses everything is not flooded.
 */
import { BasicPublish, type BasicNack } from '../rabbitmq/broker/amqp/message-methods.ts';
import type { BasicMessage } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { ChannelMethodFromServer } from '../rabbitmq/broker/amqp/methods.ts';
import type { EventHandle } from '../kernel/virtual-clock.ts';
import { APPLICATION_BUFFER_BYTES } from '../world/network/socket-buffer.ts';
import { clientExited } from '../world/records/applications.ts';
import * as records from '../world/records/messages.ts';
import { recordConfirmed, recordPublished } from '../world/records/message-path.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { ClientContext } from './connection.ts';
import type { ClientOptions } from './client-process.ts';
import type { ClientChannel } from './client.ts';
import { ConfirmWindow } from './confirm-window.ts';
import { listDeclarations } from './declarations.ts';
import { MessageSource } from './message-source.ts';
import { BURST, PacedClient } from './paced-client.ts';
import type { PublishOptions } from './workload-options.ts';
import { confirmTimedOut } from '../world/records/reasons.ts';
import { publishesTimedOut } from '../world/records/announcements.ts';
import { DueTime } from '../world/records/due-time.ts';
import { connectsLazily } from './library.ts';
import { recordNack } from './record-nack.ts';

const { CLI_12, CLI_19, CLI_28, CLI_31, CLI_32, CLI_35 } = rulesByName;

/**
 * The pause after a refusal if the publisher never reconnects and therefore has no `reconnect` time. Without a pause,
 * the publisher would repeat the message as fast as the network allows.
 */
const REFUSED_PAUSE_US = 1_000_000;

/** The time from a script's last statement until its sockets close. Ruby took 11 to 18 ms, and Python 24 to 70 ms. */
const EXIT_US = 10_000;

export class Publisher extends PacedClient {
  private readonly reliable: boolean;
  private republishesNacked: boolean;
  private readonly source: MessageSource;
  /** The unsent messages that the outbox held when the process last ended. */
  private turnsInOutbox = 0;
  /** True when the channel is ready: confirm mode or transactions are switched on if the application uses them. */
  private begun = false;
  private hasLostChannel = false;
  /** True if the latest channel that was lost had been ready. */
  private hadBegun = false;
  protected readonly window = new ConfirmWindow();
  private timeoutEvent: EventHandle = 0;
  /** Sequence numbers to publish again on the next channel, in the order of their first publish. */
  protected unanswered: number[] = [];
  /** Sequence numbers that the broker has refused since the last retry. */
  private refused: number[] = [];
  /** The refused messages that wait for their retry. Replaced when they are lost with the process. */
  private retrying = { messages: 0 };
  /** The broker's latest `basic.nack`. */
  private nack: Pick<BasicNack, 'because'> = { because: NO_RECORD };
  /** The number of publishes of each message that was published more than once. */
  private readonly publishCounts = new Map<number, number>();
  /** The due times of unconfirmed messages that may be published again. */
  private readonly dueTimes = new Map<number, DueTime>();
  /** Connects only to publish or republish, as `RabbitTemplate` does. Without a connection a publish fails (CLI-12). */
  private readonly isLazy: boolean;
  /** When the library gives up on `unanswered`, if it cannot connect. */
  private republishesUntilUs = Infinity;
  /** Until then, the application still waits for a confirm of its lost channel. */
  private blockedUntilUs = 0;
  private uncommitted: number[] = [];
  /** The messages that the library will not have written when the process exits. */
  private readonly unwritten: number[] = [];
  /** The method that ends the transaction and has not been answered yet. */
  private ending: 'tx.commit' | 'tx.rollback' | null = null;

  constructor(context: ClientContext, options: ClientOptions, spec: PublishOptions) {
    super(context, options, spec);
    this.reliable = spec.republishUnconfirmed;
    this.republishesNacked = spec.republishNacked ?? spec.republishUnconfirmed;
    this.source = new MessageSource(this.nameId, spec);
    this.isLazy = connectsLazily(this.handling, spec);
  }

  override get messagesHeld(): number {
    if (!this.isLive) return 0;
    const refused = this.spec.buffer === undefined ? 0 : this.retrying.messages;
    return this.turns.owed + this.window.size + this.unanswered.length + this.uncommitted.length + refused;
  }

  protected override get messagesKeptForRepublishing(): number {
    if (!this.resendsAfterReconnect && !this.republishesNacked) return 0;
    return this.window.size + this.unanswered.length + this.retrying.messages;
  }

  protected override get awaitsAnswer(): boolean {
    return this.window.size > 0 || this.ending !== null;
  }

  /** The number of messages after which routing keys and properties repeat. */
  get lanes(): number {
    return this.source.period;
  }

  /** A message as a queue would hold it. */
  getMessage(sequence: number, serial: number): BasicMessage {
    return this.source.createMessage(sequence, serial);
  }

  // --- turns -------------------------------------------------------------------------------------------------

  protected override pump(): void {
    // A process that is down produces no messages.
    if (this.isDown && !this.waitsAtSource) return this.skipOwed(this.turnsInOutbox);
    this.dropOverflow();
    if (!this.hasChannel) {
      if (this.hasLostChannel && this.spec.buffer === undefined && !this.waitsAtSource && this.turns.owed > 0)
        this.metQuestions.add('disconnected');
      if (this.isLazy) this.connectForTurn();
      else if (!this.waitsAtSource && !this.hasBuffer) this.skipOwed();
      return;
    }
    const { inFlightLimit } = this;
    for (let written = 0; this.turns.owed > 0; written += 1) {
      if (this.ending !== null) return;
      if (inFlightLimit !== null && this.window.size >= inFlightLimit) return;
      if (written === BURST || this.connection!.bytesWaiting > APPLICATION_BUFFER_BYTES)
        return this.pumpLater();
      if (this.connection!.awaitsRoom?.() === true) return void this.metQuestions.add('fullBuffer');
      this.takeTurn();
      this.endTransactionIfDue();
    }
    if (this.spec.exit !== undefined) this.exitIfDone();
  }

  /** Ends the process once it has published every message and awaits no answer. It does not close its connection. */
  private exitIfDone(): void {
    if (!this.isWorking || this.sequence === 0 || this.turns.areUnderWay) return;
    if (this.messagesHeld + this.retrying.messages > 0 || this.ending !== null) return;
    this.isTerminating = true;
    this.markRule(CLI_35);
    this.after(EXIT_US, () => {
      if (!this.isLive || !this.isTerminating) return;
      const { journal, nameId, nodeId } = this;
      const reason = 'it has published its last message';
      const because = journal.record(clientExited, {
        workload: this.workloadId,
        client: nameId,
        reason,
        because: NO_RECORD,
      });
      for (const sequence of this.unwritten.splice(0)) {
        const message = { publisher: nameId, sequence };
        journal.record(records.publishDropped, { message, node: nodeId, rule: CLI_35, because });
      }
      this.connection?.abort(because);
      this.close();
    });
  }

  /** True if the process exits before its library writes this message (CLI-35). */
  private staysUnwritten(sequence: number): boolean {
    const { exit, confirms, transaction, ratePerSecond, messages, queueDeclaration } = this.spec;
    if (exit?.losesLastTurn !== true || confirms || transaction !== undefined) return false;
    const yieldsBetweenPublishes = ratePerSecond !== null || queueDeclaration !== undefined;
    return !yieldsBetweenPublishes || sequence === messages;
  }

  protected takeTurn(): void {
    const { transaction, confirms, countdownUs = 0 } = this.spec;
    const turnsToCommit = transaction === undefined ? 0 : transaction.messages - 1 - this.uncommitted.length;
    const dueUs = this.turns.take(turnsToCommit) + countdownUs;
    const due = new DueTime(dueUs, dueUs, countdownUs);
    this.sequence += 1;
    if ((this.resendsAfterReconnect || this.republishesNacked) && (confirms || transaction !== undefined))
      this.dueTimes.set(this.sequence, due);
    this.publish(this.sequence, 1, due);
  }

  private connectForTurn(): void {
    if (this.turns.owed === 0 || !this.isLive) return;
    this.markRule(CLI_12);
    this.ensureChannel();
  }

  protected override start(): void {
    if (!this.isLazy) super.start();
  }

  protected override reconnect(): void {
    // Each failed turn plans a retry, and only the latest one counts.
    const mustRepublish = this.unanswered.length > 0 && this.simulation.nowUs >= this.resumesAtUs;
    if (!this.isLazy || mustRepublish) super.reconnect();
  }

  /** Drops the turn that needed the connection, and connects again for the next waiting turn. */
  protected override attemptFailed(): void {
    if (this.simulation.nowUs >= this.republishesUntilUs) this.abandonUnanswered();
    if (!this.isLazy || this.turns.owed === 0) return;
    if (this.spec.sendRetry !== undefined) return this.retrySending(this.spec.sendRetry);
    this.skipTurn();
    this.connectForTurn();
  }

  /** A library that opens its channel for a publish fails that publish if the broker refuses the channel's setup. */
  protected override channelRefused(text: string, channel: ClientChannel): number | null {
    if (this.spec.republishPatienceUs !== undefined) this.abandonUnanswered();
    if (this.isLazy && !this.hadBegun) this.skipOwed();
    return super.channelRefused(text, channel);
  }

  private abandonUnanswered(): void {
    for (const sequence of this.unanswered.splice(0)) {
      this.publishCounts.delete(sequence);
      this.dueTimes.delete(sequence);
    }
  }

  /**
   * Stops publishing and keeps the connection, so that late confirms still count and the buffer drains. A script that
   * sends one burst and waits for no answer closes its connection.
   */
  protected override stop(): void {
    const { confirms, transaction, ratePerSecond } = this.spec;
    if (!confirms && transaction === undefined && ratePerSecond === null) this.close();
    else this.stopPublishing(this.hasBuffer);
  }

  private stopPublishing(keepsUnsent: boolean): void {
    if (this.isParked && this.spec.buffer !== undefined) this.skipParkedTurns();
    this.stopped = true;
    this.setBusy(false);
    if (keepsUnsent) this.turns.stop();
    else this.turns.end();
    if (this.hasChannel) this.endTransactionIfDue();
  }

  override close(): void {
    this.stopPublishing(false);
    super.close();
  }

  // --- publishing --------------------------------------------------------------------------------------------

  private publish(sequence: number, attempt: number, due: DueTime | null): void {
    const { spec } = this;
    const routingKey = this.source.getRoutingKey(sequence);
    if (spec.queueDeclaration !== undefined) {
      const { channel } = this;
      this.send({
        type: 'queue.declare',
        channel,
        queue: routingKey,
        passive: false,
        ...spec.queueDeclaration,
      });
    }
    const method = new BasicPublish(
      this.channel,
      spec.exchange,
      routingKey,
      spec.mandatory,
      this.nameId,
      sequence,
      this.source.stampProperties(sequence, this.simulation.nowUs),
      spec.bodyBytes,
      due,
    );
    recordPublished(this.journal, this.nameId, sequence, this.nodeId, attempt);
    if (spec.confirms) {
      this.window.add(sequence, this.simulation.nowUs);
      if (spec.confirmTimeoutUs !== null && this.timeoutEvent === 0)
        this.watchTimeouts(spec.confirmTimeoutUs);
      if (spec.watchdogUs !== undefined) this.watch(spec.watchdogUs, () => this.window.oldestUs());
    }
    if (spec.transaction !== undefined) this.uncommitted.push(sequence);
    if (spec.exit !== undefined && this.staysUnwritten(sequence)) this.unwritten.push(sequence);
    else if (sequence > this.lastSendable) this.strandInLibrary(sequence);
    else this.connection!.send(method);
  }

  /** The library accepts the message, but its session sends nothing more since its buffer overflowed (CLI-32). */
  private strandInLibrary(sequence: number): void {
    const message = { publisher: this.nameId, sequence };
    this.journal.record(records.publishDropped, {
      message,
      node: this.nodeId,
      rule: CLI_32,
      because: NO_RECORD,
    });
  }

  protected publishAgain(sequence: number, because: RecordNumber, isNacked = false): void {
    const attempt = (this.publishCounts.get(sequence) ?? 1) + 1;
    this.publishCounts.set(sequence, attempt);
    this.markRule(CLI_19);
    const repeated = this.journal.record(records.publishRepeated, {
      message: { publisher: this.nameId, sequence },
      because,
    });
    const key = isNacked ? this.nackKey : 'republish_unconfirmed';
    this.citeOnce(repeated, this.spec.buffer === 'outbox' ? { buffer: 'outbox' } : { [key]: true });
    this.publish(sequence, attempt, this.dueTimes.get(sequence) ?? null);
  }

  // --- transactions ------------------------------------------------------------------------------------------

  /**
   * Ends the transaction if it has all its messages or will get no more: with a commit, or with a rollback for a share
   * of the transactions. The application publishes nothing more until the broker has answered.
   */
  private endTransactionIfDue(): void {
    const { transaction } = this.spec;
    if (transaction === undefined || this.ending !== null || this.uncommitted.length === 0) return;
    const isLast = !this.turns.areUnderWay && (this.stopped || this.unanswered.length === 0);
    if (this.uncommitted.length < transaction.messages && !isLast) return;
    const { rollback } = transaction;
    const draws = this.simulation.random.stream(`client/${this.name}/rollback`);
    this.ending = rollback > 0 && draws.chance(rollback) ? 'tx.rollback' : 'tx.commit';
    if (this.ending === 'tx.rollback')
      for (const sequence of this.uncommitted)
        this.journal.record(records.rolledBack, {
          workload: this.nameId,
          message: { publisher: this.nameId, sequence },
          node: this.nodeId,
        });
    this.send({ type: this.ending, channel: this.channel });
  }

  /** Begins a transaction. Returns the last one's messages, unless rolled back. A lost channel means not committed. */
  private beginTransaction(): readonly number[] {
    const sequences = this.ending === 'tx.rollback' ? [] : this.uncommitted;
    this.uncommitted = [];
    this.ending = null;
    return sequences;
  }

  /** Publishes the messages again that were open on an earlier channel, as many as fit into one transaction. */
  private publishUnanswered(): void {
    while (this.unanswered.length > 0 && this.ending === null) {
      this.publishAgain(this.unanswered.shift()!, this.channelLoss.because);
      this.endTransactionIfDue();
    }
  }

  // --- what the broker answers -------------------------------------------------------------------------------

  protected override method(method: ChannelMethodFromServer): void {
    switch (method.type) {
      case 'basic.ack':
        this.window.settle(method.deliveryTag, method.multiple, this.onConfirmed);
        this.goOn();
        return;
      case 'basic.nack':
        this.nack = method;
        this.window.settle(method.deliveryTag, method.multiple, this.onNacked, this.onNackedLate);
        if (this.refused.length > 0) this.retryRefusedLater();
        this.goOn();
        return;
      case 'basic.return': {
        this.journal.record(records.returned, {
          workload: this.nameId,
          message: method.message,
          node: this.nodeId,
          code: method.code,
        });
        return;
      }
      case 'confirm.select-ok':
      case 'tx.select-ok':
        return this.begin();
      case 'tx.commit-ok':
      case 'tx.rollback-ok':
        this.beginTransaction().forEach(this.onConfirmed);
        this.publishUnanswered();
        this.pump();
        return this.idleUntilNextTurn();
      default:
    }
  }

  /** Called when a publish no longer awaits its answer. */
  private goOn(): void {
    if (this.turns.owed > 0 && this.pumpEvent === 0) this.pump();
    else if (this.spec.exit !== undefined) this.exitIfDone();
    this.idleUntilNextTurn();
  }

  private readonly onConfirmed = (sequence: number): void => {
    if (this.publishCounts.size > 0) this.publishCounts.delete(sequence);
    if (this.dueTimes.size > 0) this.dueTimes.delete(sequence);
    this.recovered();
    recordConfirmed(this.journal, this.nameId, sequence, this.nodeId);
  };

  private readonly onNacked = (sequence: number): void => {
    this.onNackedLate(sequence);
    if (this.republishesNacked) this.refused.push(sequence);
    else if (this.dueTimes.size > 0) this.dueTimes.delete(sequence);
  };

  /** The key that decides what becomes of a nacked message. */
  private get nackKey(): string {
    return this.spec.republishNacked === undefined ? 'republish_unconfirmed' : 'republish_nacked';
  }

  /** Records a nack. After the confirm timeout it causes no publish, because the message was already repeated. */
  private readonly onNackedLate = (sequence: number): void => {
    const { journal, nameId, nodeId, nack } = this;
    const nacked = recordNack(journal, nameId, sequence, nodeId, nack);
    if (this.republishesNacked) return;
    this.metQuestions.add('nacked');
    this.citeOnce(nacked, { [this.nackKey]: false });
  };

  override stopRepeatingNacked(): void {
    this.republishesNacked = false;
  }

  private retryRefusedLater(): void {
    const again = this.refused;
    const { because } = this.nack;
    this.refused = [];
    const { retrying } = this;
    retrying.messages += again.length;
    this.after(this.options.reconnectUs ?? REFUSED_PAUSE_US, () => {
      if (retrying !== this.retrying) return;
      retrying.messages -= again.length;
      if (this.hasChannel) for (const sequence of again) this.publishAgain(sequence, because, true);
      else {
        this.unanswered.push(...again);
        this.republishesUntilUs = Infinity;
        if (this.isLazy) this.reconnect();
      }
    });
  }

  private watchTimeouts(timeoutUs: number): void {
    const oldestUs = this.window.oldestUs();
    if (oldestUs === null) return;
    this.timeoutEvent = this.after(oldestUs + timeoutUs - this.simulation.nowUs, () => {
      this.timeoutEvent = 0;
      const late = this.window.abandon(this.simulation.nowUs - timeoutUs);
      if (late.length > 0) this.announceTimeouts(late.length);
      const because = this.connection?.heldUpEnd?.because ?? NO_RECORD;
      for (const sequence of this.reliable ? late : []) {
        this.journal.announce(confirmTimedOut, { workload: this.workloadId });
        this.publishAgain(sequence, because);
      }
      if (this.timeoutEvent === 0) this.watchTimeouts(timeoutUs);
      this.goOn();
    });
  }

  private announceTimeouts(messages: number): void {
    this.journal.announce(publishesTimedOut, { client: this.nameId, messages });
  }

  // --- channels ----------------------------------------------------------------------------------------------

  protected override channelOpened(): void {
    for (const method of listDeclarations(this.spec.topology, this.channel)) this.send(method);
    if (this.spec.confirms) this.send({ type: 'confirm.select', channel: this.channel });
    else if (this.spec.transaction !== undefined) this.send({ type: 'tx.select', channel: this.channel });
    else this.begin();
  }

  protected override get hasChannel(): boolean {
    return super.hasChannel && this.begun;
  }

  private begin(): void {
    const { connection, simulation } = this;
    if (simulation.nowUs < this.blockedUntilUs) {
      this.cite(this.recovery.begin('lost_confirm', this.channelLoss.because), { client: this.library.name });
      return void this.after(this.blockedUntilUs - simulation.nowUs, () => {
        if (this.connection !== connection || !super.hasChannel || this.begun) return;
        this.recovery.end();
        this.begin();
      });
    }
    this.begun = true;
    this.window.restart();
    if (this.spec.transaction === undefined) this.resend();
    else this.publishUnanswered();
    this.pump();
    this.idleUntilNextTurn();
  }

  /** Publishes the messages again that were open on an earlier channel. */
  protected resend(): void {
    const again = this.unanswered;
    this.unanswered = [];
    for (const sequence of again) this.publishAgain(sequence, this.channelLoss.because);
  }

  protected get resendsAfterReconnect(): boolean {
    return this.reliable;
  }

  protected override channelLost(): void {
    const { simulation, spec } = this;

    this.hadBegun = this.begun;
    this.hasLostChannel = true;
    this.lastSendable = Infinity;
    this.begun = false;
    simulation.cancel(this.timeoutEvent);
    this.timeoutEvent = 0;
    this.awaitLostConfirm();
    const open = [...this.window.close(), ...this.beginTransaction()];
    if (open.length > 0 && this.isLive) {
      this.republishesUntilUs = simulation.nowUs + (spec.republishPatienceUs ?? Infinity);
      if (this.reliable === (this.handling.unconfirmed.kind === 'republished'))
        this.metQuestions.add('unconfirmed');
    }
    if (this.resendsAfterReconnect) this.unanswered = [...this.unanswered, ...open].toSorted((a, b) => a - b);
  }

  /**
   * Blocks the publisher until its confirm times out, if the library does not wake a caller whose channel has ended.
   */
  private awaitLostConfirm(): void {
    const { unconfirmed } = this.handling;
    if (unconfirmed.kind !== 'times_out' || this.window.size < (this.inFlightLimit ?? Infinity)) return;
    if (this.isDown || this.connection?.isOpen === true) return;
    const untilUs = this.window.oldestUs()! + (this.spec.confirmTimeoutUs ?? unconfirmed.timeoutUs);
    // With a watchdog the publisher is not blocked, because that is the application's own limit for this wait.
    if (this.spec.watchdogUs !== undefined) return;
    this.blockedUntilUs = untilUs;
    // The timeouts are announced now, because no confirm can come on a lost channel.
    if (this.spec.confirmTimeoutUs !== null) this.announceTimeouts(this.window.size);
  }

  missesClose(because: RecordNumber): boolean {
    const { confirms, transaction, queueDeclaration } = this.spec;
    const awaitsReplies = confirms || (transaction ?? queueDeclaration) !== undefined || !this.begun;
    if (awaitsReplies || this.handling.reading.kind !== 'for_replies') return false;
    this.metQuestions.add('reading');
    this.markRule(CLI_31);
    const missed = this.journal.record(records.closeMissed, { client: this.nameId, because });
    this.cite(missed, { confirms: false });
    return true;
  }

  /** Only an outbox outlives the process. Without `buffer` or a supervisor, a kill only breaks the connection. */
  protected override processEnded(because: RecordNumber): void {
    const { buffer } = this.spec;
    this.blockedUntilUs = 0;
    if (buffer === 'outbox') {
      this.markRule(CLI_28);
      this.turnsInOutbox = this.turns.owed;
      return;
    }
    if (!this.isDown && buffer === undefined) return;
    this.window.close();
    this.beginTransaction();
    this.unanswered = [];
    this.retrying = { messages: 0 };
    if (this.hasBuffer && !this.waitsAtSource) this.dropNewest(this.turns.owed, 'process_ended', because);
  }
}
