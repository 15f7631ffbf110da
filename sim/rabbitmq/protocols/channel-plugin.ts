/**
 * A connection whose plugin translates its protocol into the methods of one channel: STOMP (SP-6), and AMQP 1.0 before
 * 4.0 (A1-10). RabbitMQ opens a direct connection for that. Here one process is both, so flow control, alarms and the
 * end are those of AMQP 0-9-1.
 */
import type { Rule } from '../../catalog/rules/registry.ts';
import { IntMap } from '../../kernel/int-map.ts';
import { invariant } from '../../kernel/invariant.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { publishDropped } from '../../world/records/messages.ts';
import { clientDismissed, type DismissalReason } from '../../world/records/protocols.ts';
import { toResourceName } from '../../world/records/resource-name.ts';
import type { BasicMessage } from '../broker/amqp/basic-message.ts';
import { BasicPublish, type BasicAck, type BasicNack } from '../broker/amqp/message-methods.ts';
import type {
  ChannelMethodFromServer,
  ClientMethod,
  ConnectionMethodFromServer,
} from '../broker/amqp/methods.ts';
import { Connection } from '../broker/connections/connection.ts';
import { measurePacket, type Packet } from './packet.ts';
import { explainQueueAbsence } from './queue-absence.ts';

export const CHANNEL = 1;
export const CONSUMER_TAG = 'subscription';

export interface PluginLogin {
  readonly user: string | undefined;
  readonly vhost: string | undefined;
  /** For records only: the client's name in the scenario. */
  readonly client: string;
}

export abstract class ChannelPlugin<Received extends Packet, Sent extends Packet> extends Connection {
  protected override readonly endsOnFailedHeartbeat = false;
  private client = '';
  private isEnding = false;
  /** The publishes of the channel that wait for a confirm, by their number. */
  private readonly unconfirmed = new IntMap<BasicMessage>();
  private lastNumber = 0;

  protected abstract handleFrame(frame: Received): void;
  /** Translates a method of the connection or its channel for the client. */
  protected abstract translate(method: ChannelMethodFromServer | ConnectionMethodFromServer): void;

  override get isRegistered(): boolean {
    return false;
  }

  override get hasDynamicBuffer(): boolean {
    return false;
  }

  override read(payload: object): void {
    if (this.alive) this.handleFrame(payload as Received);
  }

  override write(method: ChannelMethodFromServer | ConnectionMethodFromServer): void {
    if (this.isEnding) return;
    if (method.type === 'connection.close-ok') this.closeSocket(NO_RECORD);
    else this.translate(method);
  }

  protected writeFrame(frame: Sent): void {
    this.transmit(frame, measurePacket(frame));
  }

  /** Hands a method to the channel, behind those that wait for flow control. */
  protected request(method: ClientMethod): void {
    this.gate.pass(method);
  }

  protected connect({ user, vhost, client }: PluginLogin, heartbeatUs: number): void {
    this.client = client;
    this.consumerCancelNotify = true;
    if (!this.logIn(user)) return;
    this.watch(heartbeatUs);
    this.open({ type: 'connection.open', virtualHost: vhost });
  }

  protected openPluginChannel(): void {
    this.unconfirmed.clear();
    this.lastNumber = 0;
    this.request({ type: 'channel.open', channel: CHANNEL });
  }

  protected publish(message: BasicMessage, wants: { confirm: boolean; mandatory: boolean }): void {
    const { exchange, routingKey, publisher, sequence, properties, bodyBytes } = message;
    if (wants.confirm) this.unconfirmed.set(++this.lastNumber, message);
    this.request(
      new BasicPublish(
        CHANNEL,
        exchange,
        routingKey,
        wants.mandatory,
        publisher,
        sequence,
        properties,
        bodyBytes,
        message.due,
      ),
    );
  }

  /** Removes the publishes that an answer of the channel covers, and returns them with their numbers. */
  protected takeAnswered({ deliveryTag, multiple }: BasicAck | BasicNack): readonly [number, BasicMessage][] {
    const answered: [number, BasicMessage][] = [];
    if (multiple)
      for (const [number, message] of this.unconfirmed) {
        if (number >= deliveryTag) break;
        answered.push([number, message]);
      }
    const last = this.unconfirmed.get(deliveryTag);
    invariant(last !== undefined, 'a channel answers each publish once');
    answered.push([deliveryTag, last]);
    for (const [number] of answered) this.unconfirmed.delete(number);
    return answered;
  }

  /** Records a refusal that the protocol cannot pass on, and that therefore ends the connection. Returns the record. */
  protected recordRefusal(nack: BasicNack, reason: DismissalReason, rule: Rule): RecordNumber {
    const { vm, node } = this;
    const refused = this.takeAnswered(nack).map(([, message]) => message);
    const { exchange, routingKey, properties } = refused[0]!;
    const route = node.context.router.route(
      toResourceName(this.vhost, exchange),
      routingKey,
      properties.headers,
    );
    const queues = route?.groups.flatMap((group) => group.queues) ?? [];
    const absent = queues.find((queue) => explainQueueAbsence(vm, queue) !== NO_RECORD);
    const because = nack.because || (absent === undefined ? NO_RECORD : explainQueueAbsence(vm, absent));
    vm.markRule(rule);
    const dismissal = this.recordDismissal(reason, (absent ?? queues[0])?.name ?? '', because);
    for (const message of refused)
      vm.simulation.journal.record(publishDropped, { message, node: node.nodeId, rule, because: dismissal });
    return dismissal;
  }

  protected recordDismissal(
    reason: DismissalReason,
    queue: string,
    because: RecordNumber,
    text = '',
  ): RecordNumber {
    const { node, client } = this;
    return this.vm.simulation.journal.record(clientDismissed, {
      node: node.nodeId,
      client,
      reason,
      queue: queue === '' ? '' : node.context.queueId(queue),
      text,
      because,
    });
  }

  /** Ends the connection without waiting for the client. `because` is the record of the cause, or `NO_RECORD`. */
  protected closeSocket(because: RecordNumber): void {
    this.isEnding = true;
    this.vm.why.noteEndUnlessKnown(this, because);
    this.deliverUrgent(() => this.stop(because === NO_RECORD ? 'normal' : 'dismissed'));
  }
}
