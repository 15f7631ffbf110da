/**
 * The second connection of a consumer, on which it only publishes. It has a channel for each consuming one, and
 * connects and recovers in the way of its library. Its process is the consumer's, which starts and ends it.
 *
 * A message waits while its channel is being opened. It fails when the channel is lost before the broker has answered
 * for it, and when an attempt to connect fails, unless the library buffers it.
 */
import { rulesByName } from '../catalog/rules/registry.ts';
import type { ChannelMethodFromServer } from '../rabbitmq/broker/amqp/methods.ts';
import type { RecordNumber } from '../kernel/record-values.ts';
import { publishingDisrupted } from '../world/records/announcements.ts';
import { closeMissed } from '../world/records/messages.ts';
import { Client, type ClientChannel } from './client.ts';
import type { ClientOptions } from './client-process.ts';
import type { ClientContext } from './connection.ts';
import { Outbox, type OutboxContext } from './outbox.ts';
import type { OwnConnection } from './workload-options.ts';

const { CLI_31 } = rulesByName;

export class PublishingConnection extends Client {
  private readonly outboxes: Outbox[] = [];
  /** The channels that are in the mode of their outbox. */
  private readonly ready = new Set<ClientChannel>();
  /**
   * After a failed attempt to connect, the output of an unacknowledged delivery starts no new attempt before this time.
   * Otherwise the delivery would be requeued and fail in a tight loop.
   */
  private restsUntilUs = 0;
  /** True if the application waits for confirms, or has declared a queue for a publish. */
  private readsReplies = false;

  constructor(
    context: ClientContext,
    options: ClientOptions,
    private readonly own: OwnConnection,
    channels?: number,
  ) {
    // The options that end or restart the process are left out, because the consuming connection applies them.
    const {
      supervisor: _supervisor,
      maxReconnects: _limit,
      exitsOnChannelError: _exits,
      ...shared
    } = options;
    const library = options.library && { ...options.library, firstAttemptOnly: false };
    super(context, { ...shared, ...own, ...(library && { library }), stopUs: null }, channels);
  }

  createOutbox(sender: OutboxContext, { index }: ClientChannel): Outbox {
    const channel = this.channels[index]!;
    this.readsReplies = sender.mode !== 'plain';
    return (this.outboxes[index] = new Outbox(sender, channel, {
      nodeId: () => this.nodeId,
      send: (method) => {
        this.readsReplies ||= method.type === 'queue.declare';
        this.send(method);
      },
      admit: (isOnlyCopy) => this.admit(channel, isOnlyCopy),
      isWritable: () => this.ready.has(channel) && this.connection?.awaitsRoom?.() !== true,
      findCause: () =>
        this.recovery.kind === 'server' ? this.recovery.record : this.loss || this.channelError,
    }));
  }

  private get isLazy(): boolean {
    return this.handling.disconnected.kind === 'connects';
  }

  /** True if the library connects on demand and has nothing to publish, so that it has no reason to reconnect. */
  private get isIdle(): boolean {
    return this.isLazy && this.outboxes.every((outbox) => outbox.isIdle);
  }

  override get isRecovering(): boolean {
    return !(this.isIdle && this.connection === undefined) && super.isRecovering;
  }

  override mayReconnectAfter(timeUs: number): boolean {
    return !this.isIdle && super.mayReconnectAfter(timeUs);
  }

  private admit(channel: ClientChannel, isOnlyCopy: boolean): boolean {
    if (!this.isWorking) return false;
    if (this.handling.disconnected.kind === 'fails')
      return !isOnlyCopy || (this.connection !== undefined && !channel.isDead);
    if (
      this.isLazy &&
      this.connection === undefined &&
      (isOnlyCopy || this.simulation.nowUs >= this.restsUntilUs)
    )
      this.ensureChannel();
    return true;
  }

  // --- the process -------------------------------------------------------------------------------------------

  /** Ends the connection with the process. It stays closed until `processRestarted`. */
  end(how: 'close' | 'abort', text: string, because: RecordNumber): void {
    this.isDown = true;
    this.dropConnection(how, text, because);
    this.recovery.end();
    this.failOutboxes();
  }

  /** Aborts the connection and fails its messages. Unlike after `end`, the client reconnects by itself. */
  override breakOff(text: string, because: RecordNumber): void {
    super.breakOff(text, because);
    this.failOutboxes();
  }

  override processRestarted(): void {
    this.isLive = true;
    this.isDown = false;
    super.processRestarted();
  }

  override setBusy(isBusy: boolean): void {
    super.setBusy(isBusy);
  }

  // --- the connection ----------------------------------------------------------------------------------------

  protected override start(): void {
    if (!this.isIdle) super.start();
  }

  protected override reconnect(): void {
    if (!this.isIdle) super.reconnect();
  }

  protected override attemptFailed(): void {
    this.restsUntilUs = this.resumesAtUs;
    if (this.handling.disconnected.kind !== 'buffered') this.failOutboxes();
  }

  override connectionLost(code: number, text: string, because: RecordNumber): void {
    super.connectionLost(code, text, because);
    const { framework } = this.options;
    if (this.isWorking)
      this.cite(
        this.loss,
        framework ? this.findCitation('own_connection') : { 'publish.own_connection': true },
      );
    if (this.isLazy) this.recovery.end();
  }

  /** Announces nothing, because a client's state is that of its consuming connection. */
  protected override announceConnection(): void {}

  protected override announceDisruption(): void {
    this.journal.announce(publishingDisrupted, { workload: this.workloadId });
  }

  missesClose(because: RecordNumber): boolean {
    if (this.readsReplies || this.ready.size === 0 || this.handling.reading.kind !== 'for_replies')
      return false;
    this.markRule(CLI_31);
    const missed = this.journal.record(closeMissed, { client: this.nameId, because });
    this.cite(missed, { confirms: false });
    return true;
  }

  roomMade(): void {
    for (const outbox of this.outboxes) outbox.flush();
  }

  protected override channelOpened(channel: ClientChannel): void {
    if (!this.outboxes[channel.index]!.prepare()) this.begin(channel);
    this.releaseIfIdle();
  }

  private begin(channel: ClientChannel): void {
    this.ready.add(channel);
    this.recovered();
    this.outboxes[channel.index]!.flush();
  }

  protected override method(method: ChannelMethodFromServer, channel: ClientChannel): void {
    if (method.type === 'confirm.select-ok') this.begin(channel);
    else this.outboxes[channel.index]!.handle(method);
    this.releaseIfIdle();
  }

  private releaseIfIdle(): void {
    if (this.own.closesWhenIdle === true && this.isIdle && this.hasChannel) this.release();
  }

  protected override released(): void {
    this.reconnect();
  }

  protected override channelLost(channel: ClientChannel): void {
    this.ready.delete(channel);
    // The failure is reported in a later event. It can start the next handler, whose output must find the connection in
    // its new state.
    const fail = this.outboxes[channel.index]!.takeAll();
    if (this.isWorking) this.after(0, fail);
    else fail();
  }

  private failOutboxes(): void {
    for (const outbox of this.outboxes) outbox.takeAll()();
  }
}
