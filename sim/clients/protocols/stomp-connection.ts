/** A connection of stompit, in an application that reconnects after any ERROR frame. */
import { rulesByName } from '../../catalog/rules/registry.ts';
import type { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import { BasicAck } from '../../rabbitmq/broker/amqp/message-methods.ts';
import type { FrameFromStompClient, FrameFromStompServer } from '../../rabbitmq/protocols/stomp/frames.ts';
import { PROTOCOL_PORTS } from '../../world/records/protocols.ts';
import type { ClientContext, ConnectionOptions, ConnectionOwner } from '../connection.ts';
import type { StompOptions } from './protocol-options.ts';
import { TranslatingConnection, type DeliveryOutcome } from './translating-connection.ts';

const { SP_8 } = rulesByName;

export class StompitConnection extends TranslatingConnection<FrameFromStompServer, FrameFromStompClient> {
  protected readonly farewell = { type: 'DISCONNECT' } as const;

  constructor(
    context: ClientContext,
    options: ConnectionOptions,
    owner: ConnectionOwner,
    private readonly client: string,
    private readonly stomp: StompOptions,
  ) {
    super(context, options, owner, {
      port: PROTOCOL_PORTS.stomp,
      chatterIntervalUs: Math.floor(options.heartbeatUs / 2),
    });
  }

  /** One heartbeat in each interval that it has announced, which is two checks. */
  get heartbeatRhythm(): 'skipping' {
    return 'skipping';
  }

  protected greet(): void {
    const { user, vhost, heartbeatUs } = this.options;
    this.context.markRule(SP_8);
    this.write({ type: 'CONNECT', user, vhost, heartbeatUs, client: this.client });
  }

  protected handle(frame: FrameFromStompServer): void {
    if (this.state === 'closed' || this.state === 'closing') return;
    switch (frame.type) {
      case 'CONNECTED':
        this.opened();
        this.watchHeartbeats();
        return this.owner.connected();
      case 'RECEIPT':
        return this.owner.channelMethod(new BasicAck(this.channel, frame.id, false));
      case 'SUBSCRIBED':
        return this.subscribed(frame.queue);
      case 'MESSAGE':
        return this.deliver(frame.message, frame.id, frame.redelivered);
      case 'ERROR':
        return this.failed(frame);
    }
  }

  /** The library checks once in each interval plus a margin, here another interval, whether anything has arrived. */
  private watchHeartbeats(): void {
    const periodUs = 2 * this.options.heartbeatUs;
    const { nowUs: openedUs } = this.simulation;
    if (periodUs === 0) return;
    this.watchSilence(
      'Heartbeat timeout',
      (heardUs) => openedUs + (Math.floor(Math.max(0, heardUs - openedUs) / periodUs) + 2) * periodUs,
    );
  }

  protected publish(message: BasicMessage): void {
    this.write({
      type: 'SEND',
      destination: this.stomp.destination,
      message,
      wantsReceipt: this.isConfirming,
    });
  }

  protected subscribe(): void {
    const { destination, subscription } = this.stomp;
    this.write({ type: 'SUBSCRIBE', destination, ...subscription! });
  }

  protected settle(id: number, outcome: DeliveryOutcome): void {
    this.write(
      outcome === 'ack' ? { type: 'ACK', id } : { type: 'NACK', id, requeue: outcome === 'requeue' },
    );
  }

  override close(): void {
    this.closePatiently();
  }
}
