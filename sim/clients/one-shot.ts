/**
 * A single AMQP method call by a new client, as a person would try it out: connect, open a channel, call the method,
 * record the answer and disconnect. The answer becomes an `amqp_reply` record. It contains the code and text of the
 * broker's refusal, or 200 and a short text for a person.
 */
import { BasicPublish } from '../rabbitmq/broker/amqp/message-methods.ts';
import type { AmqpCall } from '../rabbitmq/broker/amqp/amqp-call.ts';
import type { BasicProperties } from '../rabbitmq/broker/amqp/basic-message.ts';
import {
  type BasicGetOk,
  type ChannelMethodFromServer,
  type ClientMethod,
  REPLY_SUCCESS,
} from '../rabbitmq/broker/amqp/methods.ts';
import { DEFAULT_VHOST } from '../world/records/resource-name.ts';
import { Priority, type EventHandle } from '../kernel/virtual-clock.ts';
import { amqpReply } from '../world/records/cluster.ts';
import { nacked, returned, rolledBack } from '../world/records/messages.ts';
import type { ClientId, NodeId } from '../world/records/names.ts';
import type { Journal } from '../kernel/journal.ts';
import { recordConfirmed, recordDelivered, recordPublished } from '../world/records/message-path.ts';
import type { RecordedMessage } from '../kernel/record-values.ts';
import { connect } from './amqp-connection.ts';
import {
  resolveQueueId,
  type ClientConnection,
  type ClientContext,
  type ConnectionOwner,
} from './connection.ts';

const CHANNEL_TIMEOUT_US = 5_000_000;
const HEARTBEAT_US = 60_000_000;

/** A method to call, and the new client that calls it. */
interface Question {
  /** The name of the client, which is also the publisher of its message. */
  readonly name: string;
  readonly node: string;
  /** The virtual host. Absent: the default one. */
  readonly vhost?: string | undefined;
  readonly call: AmqpCall;
  /** Set for calls that prepare an experiment. They have no user and may do everything. Answers are not recorded. */
  readonly isSetUp?: true;
  readonly answered?: (code: number, text: string) => void;
}

export function askOnce(context: ClientContext, question: Question): void {
  new OneShot(context, question).begin();
}

class OneShot implements ConnectionOwner {
  private readonly call: AmqpCall;
  private connection: ClientConnection | undefined;
  private readonly journal: Journal;
  /** The journal's numbers for the client and for the node. */
  private readonly nameId: ClientId;
  private readonly nodeId: NodeId;
  private timer: EventHandle = 0;
  private answered = false;
  private wasReturned: string | undefined;

  constructor(
    private readonly context: ClientContext,
    private readonly question: Question,
  ) {
    this.call = question.call;
    this.journal = context.internet.simulation.journal;
    this.nameId = this.journal.intern(question.name);
    this.nodeId = this.journal.intern(question.node);
  }

  begin(): void {
    const { name, node, vhost, isSetUp } = this.question;
    const from = this.context.internet.host(`client-${name}`);
    const user = isSetUp === true ? undefined : 'guest';
    this.connection = connect(this.context, { from, node, vhost, user, heartbeatUs: HEARTBEAT_US }, this);
  }

  connected(): void {
    this.connection?.send({ type: 'channel.open', channel: 1 });
    this.wait(CHANNEL_TIMEOUT_US);
  }

  connectFailed(text: string): void {
    this.answer(0, text);
  }

  connectionLost(code: number, text: string): void {
    this.answer(code, text);
  }

  channelMethod(method: ChannelMethodFromServer): void {
    if (this.answered) return;
    switch (method.type) {
      case 'channel.open-ok':
        this.wait(this.context.answerTimeoutUs);
        if (this.call.method === 'basic.publish') {
          const type = this.call.transaction === undefined ? 'confirm.select' : 'tx.select';
          this.connection?.send({ type, channel: 1 });
        } else if ('isSelected' in this.call) this.connection?.send({ type: 'tx.select', channel: 1 });
        else this.connection?.send(toMethod(this.call));
        return;
      case 'confirm.select-ok':
        if (this.call.method === 'basic.publish') this.publish(this.call);
        return;
      case 'tx.select-ok':
        if (this.call.method === 'basic.publish') this.publishInTransaction(this.call);
        else if ('isSelected' in this.call) this.connection?.send({ type: this.call.method, channel: 1 });
        else this.answer(REPLY_SUCCESS, 'ok');
        return;
      case 'tx.commit-ok':
        return this.call.method === 'basic.publish' ? this.committed() : this.answer(REPLY_SUCCESS, 'ok');
      case 'tx.rollback-ok':
        return this.answer(REPLY_SUCCESS, 'rolled back');
      case 'channel.close':
        this.connection?.send({ type: 'channel.close-ok', channel: 1 });
        return this.answer(method.code, method.text);
      case 'basic.return':
        this.journal.record(returned, { ...this.identifyPublish(), code: method.code });
        this.wasReturned = method.text;
        return;
      case 'basic.ack':
        return this.committed();
      case 'basic.nack':
        this.journal.record(nacked, { ...this.identifyPublish(), because: method.because });
        return this.answer(0, 'message nacked');
      case 'basic.get-ok':
        this.noteGot(method);
        return this.answer(REPLY_SUCCESS, `got a message (redelivered ${method.redelivered})`);
      case 'basic.get-empty':
        return this.answer(REPLY_SUCCESS, 'empty');
      case 'queue.declare-ok':
        return this.answer(
          REPLY_SUCCESS,
          `ok (${method.messageCount} messages, ${method.consumerCount} consumers)`,
        );
      case 'queue.delete-ok':
      case 'queue.purge-ok':
        return this.answer(REPLY_SUCCESS, `ok (${method.messageCount} messages)`);
      default:
        this.answer(REPLY_SUCCESS, 'ok');
    }
  }

  private publish(call: AmqpCall & { readonly method: 'basic.publish' }): void {
    const properties: BasicProperties = {
      persistent: call.persistent,
      headers: call.headers,
      ...(call.priority !== null && { priority: call.priority }),
      ...(call.expirationUs !== null && { expirationMs: Math.round(call.expirationUs / 1_000) }),
    };
    const { exchange, routingKey, mandatory, bodyBytes } = call;
    recordPublished(this.journal, this.nameId, 1, this.nodeId, 1);
    this.connection?.send(
      new BasicPublish(1, exchange, routingKey, mandatory, this.nameId, 1, properties, bodyBytes),
    );
  }

  private publishInTransaction(call: AmqpCall & { readonly method: 'basic.publish' }): void {
    this.publish(call);
    if (call.transaction === 'rollback') this.journal.record(rolledBack, this.identifyPublish());
    this.connection?.send({ type: call.transaction === 'commit' ? 'tx.commit' : 'tx.rollback', channel: 1 });
  }

  /** Records that the published message is safe, and answers the call, also if the message was returned. */
  private committed(): void {
    recordConfirmed(this.journal, this.nameId, 1, this.nodeId);
    if (this.wasReturned === undefined) this.answer(REPLY_SUCCESS, 'ok');
    else this.answer(312, this.wasReturned);
  }

  /** Returns the fields that name the one publish in a record. */
  private identifyPublish(): { workload: ClientId; message: RecordedMessage; node: NodeId } {
    return { workload: this.nameId, message: { publisher: this.nameId, sequence: 1 }, node: this.nodeId };
  }

  /** Records the message as delivered. It has reached a client, although not a workload, and is not lost. */
  private noteGot({ message, redelivered }: BasicGetOk): void {
    if (this.call.method !== 'basic.get') return;
    const { node, vhost = DEFAULT_VHOST } = this.question;
    const queueId = resolveQueueId(this.context, node, vhost, this.call.queue);
    recordDelivered(this.journal, this.nameId, message, queueId, this.nodeId, redelivered);
  }

  private wait(timeoutUs: number): void {
    const { simulation } = this.context.internet;
    simulation.cancel(this.timer);
    this.timer = simulation.after(timeoutUs, Priority.timer, () => this.answer(0, 'timeout'));
  }

  private answer(code: number, text: string): void {
    if (this.answered) return;
    this.answered = true;
    const { simulation } = this.context.internet;
    simulation.cancel(this.timer);
    if (this.question.isSetUp !== true)
      simulation.journal.record(amqpReply, { method: this.call.method, node: this.nodeId, code, text });
    this.connection?.close();
    this.question.answered?.(code, text);
  }
}

function toMethod(call: Exclude<AmqpCall, { method: 'basic.publish' }>): ClientMethod {
  if (call.method === 'exchange.declare') {
    const { method, type, ...fields } = call;
    return { type: method, channel: 1, exchangeType: type, ...fields };
  }
  const { method, ...fields } = call;
  return { type: method, channel: 1, ...fields } as ClientMethod;
}
