/**
 * A connection of rhea. The application has one link in a session of its own, and makes both anew when the broker ends
 * either. To the application, that link is its channel.
 */
import { IntMap } from '../../kernel/int-map.ts';
import { invariant } from '../../kernel/invariant.ts';
import { RingQueue } from '../../kernel/ring-queue.ts';
import type { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import { BasicAck, BasicNack } from '../../rabbitmq/broker/amqp/message-methods.ts';
import { computeCreditLeft } from '../../rabbitmq/broker/queue-type.ts';
import type {
  Amqp10Disposition,
  Amqp10Error,
  FrameFromAmqp10Client,
  FrameFromAmqp10Server,
} from '../../rabbitmq/protocols/amqp10/frames.ts';
import { PROTOCOL_PORTS } from '../../world/records/protocols.ts';
import type { ClientContext, ConnectionOptions, ConnectionOwner } from '../connection.ts';
import type { Amqp10Options } from './protocol-options.ts';
import { TranslatingConnection, type DeliveryOutcome } from './translating-connection.ts';

/** The share of its credit window that a receiver uses up before the library renews it. */
const RENEWAL_SHARE = 0.25;
/** The deliveries that a session keeps, counted from the oldest unsettled one (A1-18). */
const SESSION_WINDOW = 2_048;
const NO_ROUTE = 312;

export class RheaConnection extends TranslatingConnection<FrameFromAmqp10Server, FrameFromAmqp10Client> {
  protected readonly farewell = { type: 'CLOSE' } as const;
  private deliveryCount = 0;
  private credit = 0;
  /** Messages that the library keeps until the link has credit. */
  private readonly unsent = new RingQueue<BasicMessage>();
  private unsentBytes = 0;
  /** The unsettled messages of the link, whether it sends or receives. */
  private readonly unsettled = new IntMap<BasicMessage>();
  /** The last delivery for which the receiver has announced room. */
  private windowEnd = 0;

  constructor(
    context: ClientContext,
    options: ConnectionOptions,
    owner: ConnectionOwner,
    private readonly client: string,
    private readonly amqp10: Amqp10Options,
  ) {
    super(context, options, owner, {
      port: PROTOCOL_PORTS.amqp10,
      chatterIntervalUs: Math.floor(options.heartbeatUs / 2),
    });
  }

  get heartbeatRhythm(): 'steady' {
    return 'steady';
  }

  override get bytesWaiting(): number {
    return super.bytesWaiting + this.unsentBytes;
  }

  get messagesHeld(): number {
    return this.unsent.length + this.unsettled.size;
  }

  protected greet(): void {
    const { user, vhost, heartbeatUs } = this.options;
    this.write({ type: 'OPEN', user, vhost, idleTimeoutUs: heartbeatUs, client: this.client });
  }

  protected handle(frame: FrameFromAmqp10Server): void {
    if (this.state === 'closed' || this.state === 'closing') return;
    switch (frame.type) {
      case 'OPEN':
        return this.begin();
      case 'ATTACH':
        if (this.amqp10.receiver === undefined) return super.openChannel();
        this.renewCredit();
        return this.subscribed();
      case 'FLOW':
        this.credit = computeCreditLeft(frame, this.deliveryCount);
        return this.sendWithinCredit();
      case 'TRANSFER':
        this.deliveryCount += 1;
        this.credit -= 1;
        if (!this.amqp10.link.isSettled) this.unsettled.set(frame.id, frame.message);
        this.deliver(frame.message, frame.id, frame.redelivered === true);
        this.renewCredit();
        return this.renewWindow();
      case 'DISPOSITION':
        return this.answered(frame);
      case 'DETACH':
      case 'END':
        return this.detached(frame);
      case 'CLOSE':
        return this.failed(frame);
    }
  }

  private begin(): void {
    const { heartbeatUs: idleTimeoutUs } = this.options;
    this.opened();
    const { nowUs: openedUs } = this.simulation;
    if (idleTimeoutUs > 0)
      this.watchSilence('Idle timeout', (heardUs) => Math.max(openedUs, heardUs) + 2 * idleTimeoutUs);
    this.owner.connected();
  }

  /** A sender is ready when its link is attached. A receiver attaches when it subscribes. */
  protected override openChannel(): void {
    if (this.amqp10.receiver === undefined) this.attach();
    else super.openChannel();
  }

  protected subscribe(): void {
    this.attach();
  }

  private attach(): void {
    this.deliveryCount = 0;
    this.write({ type: 'ATTACH', ...this.amqp10.link });
  }

  private detached({ code, text, because }: Amqp10Error): void {
    this.credit = 0;
    this.unsent.clear();
    this.unsentBytes = 0;
    this.unsettled.clear();
    if (code === 0) this.cancelled(because);
    else this.owner.channelMethod({ type: 'channel.close', channel: this.channel, code, text, because });
  }

  /** Credit is renewed as messages arrive, whether or not the application has processed them. */
  private renewCredit(): void {
    const { credit: window } = this.amqp10.receiver!;
    if (!this.isOpen || window - this.credit < window * RENEWAL_SHARE) return;
    this.credit = window;
    this.writeFlow();
  }

  /** The last delivery for which the session has room now. */
  private get roomEnd(): number {
    if (this.amqp10.link.isSettled) return Infinity;
    return (this.unsettled.firstNumber() ?? this.deliveryCount + 1) - 1 + SESSION_WINDOW;
  }

  /** Announces the room once the broker knows of less than half of it. */
  private renewWindow(): void {
    const { windowEnd, deliveryCount } = this;
    if (this.isOpen && windowEnd - deliveryCount < (this.roomEnd - deliveryCount) / 2) this.writeFlow();
  }

  private writeFlow(): void {
    const { deliveryCount, credit, roomEnd: windowEnd } = this;
    this.windowEnd = windowEnd;
    this.write({ type: 'FLOW', deliveryCount, credit, windowEnd });
  }

  protected publish(message: BasicMessage): void {
    this.unsent.push(message);
    this.unsentBytes += message.wireBytes;
    this.sendWithinCredit();
  }

  private sendWithinCredit(): void {
    for (; this.credit > 0 && this.unsent.length > 0; this.credit -= 1) {
      const message = this.unsent.shift()!;
      const id = ++this.deliveryCount;
      this.unsentBytes -= message.wireBytes;
      if (!this.amqp10.link.isSettled) this.unsettled.set(id, message);
      this.write({ type: 'TRANSFER', id, message });
    }
  }

  /** `released` is a returned message, which the application does not send again. */
  private answered({ id, outcome, because, queueId }: Amqp10Disposition): void {
    const { owner, channel } = this;
    const message = this.unsettled.get(id);
    invariant(message !== undefined, 'the broker settles each unsettled transfer once');
    this.unsettled.delete(id);
    if (outcome === 'rejected')
      return owner.channelMethod(new BasicNack(channel, id, false, false, because, queueId));
    if (outcome === 'released')
      owner.channelMethod({ type: 'basic.return', channel, code: NO_ROUTE, text: '', message });
    owner.channelMethod(new BasicAck(channel, id, false));
  }

  protected settle(id: number, result: DeliveryOutcome): void {
    const failure = result === 'discard' ? 'rejected' : this.amqp10.receiver!.outcome;
    this.write({ type: 'DISPOSITION', id, outcome: result === 'ack' ? 'accepted' : failure });
    this.unsettled.delete(id);
    this.renewWindow();
  }

  override close(): void {
    this.closePatiently();
  }
}
