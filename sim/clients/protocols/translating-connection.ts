/**
 * A connection of another protocol, as an application uses it. It has one channel, which exists only here. Publishes,
 * subscriptions and settlements go to the subclass. Declarations are answered at once, because the broker makes them
 * by itself when the client subscribes.
 */
import { fail } from '../../kernel/invariant.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import { BasicDeliver } from '../../rabbitmq/broker/amqp/message-methods.ts';
import type { ClientMethod } from '../../rabbitmq/broker/amqp/methods.ts';
import { measurePacket, type Packet } from '../../rabbitmq/protocols/packet.ts';
import type { ClientConnection } from '../connection.ts';
import { LibrarySocket } from '../library-socket.ts';

const CONSUMER_TAG = 'subscription';
const CLOSE_TIMEOUT_US = 2_000_000;

export type DeliveryOutcome = 'ack' | 'requeue' | 'discard';

export abstract class TranslatingConnection<Received extends Packet, Sent extends Packet>
  extends LibrarySocket<Received>
  implements ClientConnection
{
  /** The application's number for its present channel. */
  protected channel = 1;
  /** The keys of the bindings that the application has asked for. */
  protected bindingKeys: string[] = [];
  protected isConfirming = false;

  protected abstract publish(message: BasicMessage): void;
  protected abstract subscribe(): void;
  protected abstract settle(deliveryTag: number, outcome: DeliveryOutcome): void;
  /** The packet with which a client leaves in order. */
  protected abstract readonly farewell: Sent;

  send(method: ClientMethod): void {
    if (!this.isOpen || !('channel' in method)) return;
    const { owner } = this;
    const { channel } = method;
    switch (method.type) {
      case 'basic.publish': {
        const { publisher, sequence, exchange, routingKey, properties, bodyBytes } = method;
        return this.publish(
          new BasicMessage(
            publisher,
            sequence,
            exchange,
            routingKey,
            properties,
            bodyBytes,
            0,
            true,
            0,
            method.due,
          ),
        );
      }
      case 'basic.ack':
        return this.settle(method.deliveryTag, 'ack');
      case 'basic.nack':
      case 'basic.reject':
        return this.settle(method.deliveryTag, method.requeue ? 'requeue' : 'discard');
      case 'channel.open':
        this.channel = channel;
        this.bindingKeys = [];
        return this.openChannel();
      case 'basic.consume':
        return this.subscribe();
      case 'queue.declare':
        return this.declareQueue(method.queue);
      case 'queue.bind':
        this.bindingKeys.push(method.routingKey);
        return owner.channelMethod({ type: 'queue.bind-ok', channel });
      case 'confirm.select':
        this.isConfirming = true;
        return owner.channelMethod({ type: 'confirm.select-ok', channel });
      case 'basic.qos':
        return owner.channelMethod({ type: 'basic.qos-ok', channel });
      case 'channel.close':
        // The application expects the answer later.
        return void this.simulation.after(0, Priority.timer, () => {
          if (this.isOpen) owner.channelMethod({ type: 'channel.close-ok', channel });
        });
      case 'channel.close-ok':
        return;
      default:
        fail(`${method.type} exists only in AMQP 0-9-1`);
    }
  }

  sendSmall(method: ClientMethod): void {
    this.send(method);
  }

  protected openChannel(): void {
    this.owner.channelMethod({ type: 'channel.open-ok', channel: this.channel });
  }

  protected declareQueue(queue: string): void {
    const { channel } = this;
    this.owner.channelMethod({ type: 'queue.declare-ok', channel, queue, messageCount: 0, consumerCount: 0 });
  }

  /** `queue` is the queue of the subscription, if the broker has chosen it. */
  protected subscribed(queue?: string): void {
    const { channel } = this;
    this.owner.channelMethod({
      type: 'basic.consume-ok',
      channel,
      consumerTag: CONSUMER_TAG,
      ...(queue && { queue }),
    });
  }

  protected cancelled(because: RecordNumber): void {
    this.owner.channelMethod({
      type: 'basic.cancel',
      channel: this.channel,
      consumerTag: CONSUMER_TAG,
      because,
    });
  }

  protected deliver(message: BasicMessage, deliveryTag: number, redelivered: boolean): void {
    this.owner.channelMethod(new BasicDeliver(this.channel, CONSUMER_TAG, deliveryTag, redelivered, message));
  }

  protected write(packet: Sent): void {
    this.end?.send(packet, measurePacket(packet));
  }

  /** Handles an error with which the broker refuses or ends the connection. */
  protected failed({ code, text, because }: { code: number; text: string; because: RecordNumber }): void {
    if (!this.isOpen) {
      this.owner.connectionRefused?.(text);
      return this.failConnecting(text);
    }
    this.leave('fin');
    this.owner.connectionLost(code, text, this.because || because);
  }

  /** Drops the connection once the broker has been silent for too long. `findDeadlineUs` gets its last sign of life. */
  protected watchSilence(text: string, findDeadlineUs: (heardUs: number) => number): void {
    const findLeftUs = (): number => findDeadlineUs(this.end!.lastHeardUs()) - this.simulation.nowUs;
    this.rearm(findLeftUs(), () => {
      if (!this.isOpen) return;
      if (findLeftUs() > 0) return this.watchSilence(text, findDeadlineUs);
      this.leave('reset');
      this.owner.connectionLost(0, text, this.because);
    });
  }

  /** Says farewell, and gives the broker some time to finish its work and close the socket. */
  protected closePatiently(): void {
    if (this.state === 'closing') return;
    if (!this.isOpen) return this.abort();
    this.write(this.farewell);
    this.state = 'closing';
    this.rearm(CLOSE_TIMEOUT_US, () => this.leave('reset'));
  }

  close(): void {
    if (this.isOpen) this.write(this.farewell);
    this.abort();
  }
}
