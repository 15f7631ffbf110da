/**
 * The pace and the buffer of a publishing application. Each turn comes at its time, independently of the other
 * turns. Without an open channel the turn is skipped. If a fixed number of messages must be published, the turn waits
 * instead. Without a rate, all turns are due at once, and the application writes as fast as such a program can and its
 * socket accepts the data.
 *
 * With a buffer (CLI-28), turns wait as well. The unsent messages in the buffer are the turns that the publisher owes.
 */
import type { EventHandle } from '../kernel/virtual-clock.ts';
import * as records from '../world/records/messages.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { ClientContext } from './connection.ts';
import type { ClientOptions } from './client-process.ts';
import { Client } from './client.ts';
import { Turns } from './turns.ts';
import type { PublishOptions } from './workload-options.ts';
import { publisherIdle } from '../world/records/applications.ts';

/** The messages written before a pause of `BURST_INTERVAL_US`. Encoding a message takes about 10 µs. */
export const BURST = 100;
const BURST_INTERVAL_US = 1_000;

const { CLI_28, CLI_32, CLI_39 } = rulesByName;

export abstract class PacedClient extends Client {
  readonly turns: Turns;
  /** The sequence number of the latest message. */
  sequence = 0;
  /** True while fast-forward suspends a blocked publisher. */
  isParked = false;
  /** True if the application or its library keeps the messages that it cannot send yet. */
  protected readonly hasBuffer: boolean;
  protected stopped = false;
  /** The largest number of unconfirmed publishes at present. Null: no limit. */
  protected inFlightLimit: number | null;
  protected pumpEvent: EventHandle = 0;
  /** After an overflow of the library's buffer: the last message that its session still sends (CLI-32). */
  protected lastSendable = Infinity;
  private sendRetryEvent: EventHandle = 0;

  constructor(
    context: ClientContext,
    options: ClientOptions,
    readonly spec: PublishOptions,
  ) {
    super(context, options);
    this.hasBuffer =
      spec.ratePerSecond !== null && (spec.buffer !== undefined || spec.buffersWhileDisconnected === true);
    this.inFlightLimit = spec.maxInFlight;
    this.turns = new Turns(this.simulation, options, spec, () => {
      if (this.isFrozen) return;
      this.pump();
      // The library learns of a closed connection only after the application has published on it.
      if (this.isBusy) this.setBusy(false);
      this.idleUntilNextTurn();
    });
  }

  /** Takes the turns that are due, as far as the channel, the limits and the socket allow. */
  protected abstract pump(): void;
  /** The messages that were sent, and take room in the buffer because they may have to be sent again. */
  protected abstract get messagesKeptForRepublishing(): number;

  /** True while the application waits inside its library for an answer of the broker. */
  protected abstract get awaitsAnswer(): boolean;

  /**
   * Suspends a library that only runs inside its calls (CLI-39). Publishes that follow each other within the heartbeat
   * timeout keep the connection alive themselves.
   */
  protected idleUntilNextTurn(): void {
    const { blocksHeartbeats, ratePerSecond } = this.spec;
    if (blocksHeartbeats !== true || ratePerSecond === null || this.isBusy || !this.hasChannel) return;
    if (this.awaitsAnswer || this.turns.owed > 0 || !this.turns.areUnderWay) return;
    const durationUs = this.turns.oldestUs - this.simulation.nowUs;
    if (durationUs <= (this.connection!.heartbeatUs || Infinity)) return;
    this.markRule(CLI_39);
    const idle = this.journal.record(publisherIdle, { client: this.nameId, durationUs });
    this.circumstances.blockingHandler = this.cite(idle, { blocks_heartbeats: true });
    this.setBusy(true);
  }

  protected override thawed(): void {
    this.pump();
  }

  /** The turns of a rate end for good when the client gives up. */
  protected override get isReplaceable(): boolean {
    return this.spec.ratePerSecond === null;
  }

  override sendMore(messages: number): void {
    this.runAgain();
    if (!this.isLive) return;
    this.stopped = false;
    this.isParked = false;
    this.turns.add(messages);
    this.pumpLater();
  }

  roomMade(): void {
    this.pumpLater();
  }

  /** Each turn has its own patience, like concurrent requests that each send a message. */
  protected retrySending({ intervalUs, patienceUs }: NonNullable<PublishOptions['sendRetry']>): void {
    const { turns, simulation } = this;
    const findLeftUs = (): number => turns.oldestUs + (patienceUs ?? Infinity) - simulation.nowUs;
    while (turns.owed > 0 && findLeftUs() <= 0) this.skipTurn();
    simulation.cancel(this.sendRetryEvent);
    if (turns.owed > 0)
      this.sendRetryEvent = this.after(Math.min(intervalUs, findLeftUs()), () => this.pump());
  }

  /** Skips the owed turns, except for the `kept` oldest ones. */
  protected skipOwed(kept = 0): void {
    if (this.turns.owed <= kept) return;
    this.turns.owed -= kept;
    while (this.turns.owed > 0) this.skipTurn();
    this.turns.owed = kept;
  }

  protected skipTurn(): void {
    this.journal.record(records.publishSkipped, { workload: this.nameId, durationUs: this.turns.skip() });
  }

  protected pumpLater(): void {
    if (this.pumpEvent !== 0 || this.isParked) return;
    this.pumpEvent = this.after(BURST_INTERVAL_US, () => {
      this.pumpEvent = 0;
      this.pump();
    });
  }

  // --- fast-forward ------------------------------------------------------------------------------------------

  /** Assigns sequence numbers to the held turns that were due before now. The caller accounts for the messages. */
  takeHeldTurns(): { readonly sequence: number; readonly messages: number } {
    const messages = this.turns.pass();
    this.sequence += messages;
    return { sequence: this.sequence - messages + 1, messages };
  }

  /** Stops the turns of a blocked publisher, and its attempts to write, until `unpark`. */
  park(): void {
    this.isParked = true;
    this.turns.hold();
  }

  /**
   * Drops the turns that were due while the publisher was parked, unless it must send a fixed number of messages or
   * has its own buffer. Returns the number of turns that an exact run would not have dropped.
   */
  skipParkedTurns(): number {
    const { messages, ratePerSecond, buffer } = this.spec;
    if (ratePerSecond === null || this.stopped) return 0;
    if (buffer === undefined) return messages === null ? this.turns.pass() : 0;
    this.turns.owed += this.turns.pass();
    this.dropOverflow();
    return 0;
  }

  unpark(): void {
    this.isParked = false;
    if (this.spec.ratePerSecond !== null) this.turns.resume();
    this.pumpLater();
  }

  // --- the buffer --------------------------------------------------------------------------------------------

  /** A full buffer takes no new message. Those that are kept for republishing take room too. */
  protected dropOverflow(): void {
    const { buffer } = this.spec;
    if (buffer === undefined) return this.dropBeyondLibraryLimit();
    if (buffer === 'outbox') return;
    const kept = this.messagesKeptForRepublishing;
    this.dropNewest(this.turns.owed - Math.max(0, buffer - kept), 'overflow', NO_RECORD);
  }

  /**
   * Drops the newest messages that exceed the library's own limit (CLI-32). Messages that are due but unsent count as
   * held by the library, unless the application itself holds them back.
   */
  private dropBeyondLibraryLimit(): void {
    const { fullBuffer } = this.handling;
    if (fullBuffer.kind !== 'limited' || this.waitsAtSource || !this.hasChannel) return;
    if ((this.inFlightLimit ?? Infinity) <= fullBuffer.messages) return;
    const unsendable = Math.max(0, this.sequence - this.lastSendable);
    const room = Math.max(0, fullBuffer.messages - (this.connection!.messagesHeld ?? 0) - unsendable);
    if (this.turns.owed > room) this.lastSendable = Math.min(this.lastSendable, this.sequence + room);
    this.dropNewest(this.turns.owed - room, 'library_full', NO_RECORD, CLI_32);
  }

  /** Drops the latest unsent messages from the buffer. */
  protected dropNewest(
    messages: number,
    reason: records.BufferDropReason,
    because: RecordNumber,
    rule = CLI_28,
  ): void {
    if (messages <= 0) return;
    const { journal, turns, workloadId: workload } = this;
    this.markRule(rule);
    journal.record(records.bufferDropped, { workload, reason, messages, because });
    this.skipOwed(turns.owed - messages);
  }

  /** A fixed number of messages waits at its source, outside the process, unless a buffer in memory takes it. */
  protected get waitsAtSource(): boolean {
    return this.spec.messages !== null && typeof this.spec.buffer !== 'number';
  }
}
