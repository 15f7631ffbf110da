/** A channel of a real client. The channel also makes the checks of RabbitMQ that the engine does not have. */
import { BasicAck, BasicNack, BasicPublish } from '../../../rabbitmq/broker/amqp/message-methods.ts';
import type { BasicMessage } from '../../../rabbitmq/broker/amqp/basic-message.ts';
import type {
  ChannelMethodFromClient,
  ChannelMethodFromServer,
} from '../../../rabbitmq/broker/amqp/methods.ts';
import { formatReplyText } from '../../../rabbitmq/broker/amqp/reply-codes.ts';
import type { FieldTable } from '../../../scenario/model.ts';
import { ClientContent, type ContentHeader, readContentHeader } from '../protocol/content.ts';
import { FrameType, encodeMethodFrame } from '../protocol/frames.ts';
import { BASIC_CLASS } from '../protocol/message-frames.ts';
import {
  type GivenFields,
  getMethodIds,
  isMethodName,
  type MethodName,
  type WireMethod,
} from '../protocol/methods.ts';
import { OpenDeliveries, OpenPublishes } from './open-messages.ts';
import type { ConsumedQueue, OpenRequest } from './client-gateway.ts';
import type { PublishedMessage } from './clients.ts';
import { checkProperties } from './error-texts.ts';
import type { GatewayConnection } from './gateway.ts';

interface AwaitedAnswer extends OpenRequest {
  readonly nowait: boolean;
  /** Called with the answer, before the client gets it. */
  readonly answered?: (answer: ChannelMethodFromServer) => void;
}

/** A method for the broker. `nowait`: the client wants no answer. */
type Request = ChannelMethodFromClient & { readonly type: MethodName; readonly nowait?: boolean };

interface IncomingPublish {
  readonly method: WireMethod & { readonly type: 'basic.publish' };
  header: ContentHeader | undefined;
  readonly body: Buffer[];
  missingBytes: number;
}

export interface OpenConsumer extends ConsumedQueue {
  readonly consumerTag: string;
  readonly exclusive: boolean;
  readonly arguments: FieldTable;
  /** The limit for unacknowledged messages that was set when the client subscribed. 0: no limit. */
  readonly prefetchCount: number;
}

/** The reason why the gateway ends a channel or a connection. `about` is the method that caused the error. */
export interface GatewayRefusal {
  readonly code: number;
  readonly text: string;
  readonly about?: MethodName;
}

export class GatewayChannel {
  /** Answers that the client waits for, the oldest first: of the broker, and of the gateway after them. */
  private readonly awaited: (AwaitedAnswer | { readonly say: () => void })[] = [];
  private readonly consumers = new Map<string, OpenConsumer>();
  private prefetchCount = 0;
  private readonly publishes = new OpenPublishes();
  private readonly deliveries = new OpenDeliveries();
  private closeRequest: OpenRequest | undefined;
  private incoming: IncomingPublish | undefined;
  /** The reason why the gateway closes the channel. The simulated channel is closed first. */
  private refusal: GatewayRefusal | undefined;
  /**
   * True after the channel was closed for an error. Everything that the client sends before its `close-ok` is ignored.
   */
  private isClosing = false;
  /** True after the broker has cancelled a consumer, until the client subscribes again. */
  isCancelled = false;
  /** The queue that was declared last. */
  private lastQueue = '';

  constructor(
    readonly number: number,
    private readonly connection: GatewayConnection,
  ) {}

  openConsumers(): readonly OpenConsumer[] {
    return [...this.consumers.values()];
  }

  /** True if the client can use the channel. */
  get isOpen(): boolean {
    return !this.isClosing;
  }

  /** The oldest request without an answer. A publish in confirm mode counts, too. */
  get openRequest(): OpenRequest | undefined {
    const [oldest] = this.awaited;
    if (this.isClosing) return undefined;
    if (oldest !== undefined && 'method' in oldest) return oldest;
    const sinceUs = this.publishes.waitingSinceUs;
    return sinceUs === undefined ? this.closeRequest : { method: 'basic.publish', sinceUs };
  }

  // --- from the client ----------------------------------------------------------------------------------------

  take(method: WireMethod): void {
    if (this.isClosing) this.takeClosing(method);
    else if (this.incoming === undefined) this.pass(method);
    else this.refuseContent(this.incoming);
  }

  /** Takes a part of a message's content. Content may only follow a publish. */
  takeContent(type: number, payload: Buffer): void {
    if (this.isClosing) return;
    const { incoming } = this;
    if (incoming === undefined)
      this.connection.refuse(505, 'expected method frame, got non method frame instead');
    else if (type === FrameType.header) this.takeHeader(incoming, payload);
    else this.takeBody(incoming, payload);
  }

  private takeHeader(incoming: IncomingPublish, payload: Buffer): void {
    const classId = payload.length < 2 ? 0 : payload.readUInt16BE(0);
    if (incoming.header !== undefined) return this.refuseContent(incoming);
    if (classId !== BASIC_CLASS) {
      const expected = `expected content header for class ${BASIC_CLASS}`;
      return this.connection.refuse(
        505,
        `${expected}, got one for class ${classId} instead`,
        'basic.publish',
      );
    }
    incoming.header = readContentHeader(payload);
    incoming.missingBytes = incoming.header.bodyBytes;
    if (incoming.missingBytes === 0) this.publish();
  }

  private takeBody(incoming: IncomingPublish, payload: Buffer): void {
    if (incoming.header === undefined) return this.refuseContent(incoming);
    incoming.missingBytes -= payload.length;
    // A message that is too large is refused as a whole, so its body is not kept.
    if (incoming.header.bodyBytes <= this.connection.maxMessageBytes)
      incoming.body.push(Buffer.from(payload));
    if (incoming.missingBytes === 0) this.publish();
  }

  /** Closes the connection because another frame has arrived than the expected part of the content. */
  private refuseContent({ header }: IncomingPublish): void {
    const due = header === undefined ? 'content header' : 'content body';
    const what = header === undefined ? `${due} for class ${BASIC_CLASS}` : due;
    this.connection.refuse(505, `expected ${what}, got non ${due} frame instead`, 'basic.publish');
  }

  private publish(): void {
    const { method, header, body } = this.incoming!;
    this.incoming = undefined;
    if (method.immediate) return this.passUnimplemented('immediate=true', 'basic.publish');
    const { broker, messageId, bodyBytes } = header!;
    const complaint = checkProperties(header!, this.connection);
    const identity = this.connection.identity;
    const message = identity.publish(messageId);
    const { recorder } = this.connection;
    recorder.published(message.sequence, message.attempts);
    this.publishes.add(message, this.connection.nowUs);
    if (!broker.persistent) identity.habits.publishesTransient = true;
    // The properties are copied, since the message may live longer than the buffer in which it arrived.
    const content = new ClientContent(
      { ...header!, properties: Buffer.from(header!.properties) },
      Buffer.concat(body),
      complaint ?? undefined,
    );
    const { exchange, routingKey, mandatory } = method;
    const properties = { ...broker, content };
    const publish = new BasicPublish(
      this.number,
      exchange,
      routingKey,
      mandatory,
      recorder.publisher,
      message.sequence,
      properties,
      bodyBytes,
    );
    this.connection.reportPublish(publish);
    this.connection.toBroker(publish);
  }

  /** Handles methods on a channel that the server has closed. Only `close-ok` and `close` of the client count. */
  private takeClosing(method: WireMethod): void {
    const { number, refusal } = this;
    if (method.type === 'channel.close') this.say('channel.close-ok', {});
    else if (method.type !== 'channel.close-ok') return;
    if (refusal === undefined) this.connection.toBroker({ type: 'channel.close-ok', channel: number });
    this.connection.channelIsGone(number);
  }

  private pass(method: WireMethod): void {
    const { type } = method;
    if (type.startsWith('basic.')) this.passBasic(method);
    else if (type.startsWith('queue.') || type.startsWith('exchange.')) this.passTopology(method);
    else this.passControl(method);
  }

  /** The channel raises this error, so it leaves its queues before the connection ends the other channels. */
  private passUnimplemented(option: string, method: MethodName): void {
    this.connection.toBroker({ type: 'unimplemented', channel: this.number, method, option });
  }

  /** Methods for messages and consumers. */
  private passBasic(method: WireMethod): void {
    const { number: channel, connection } = this;
    switch (method.type) {
      case 'basic.publish':
        this.incoming = { method, header: undefined, body: [], missingBytes: 0 };
        return;
      case 'basic.ack':
        this.settle(method, 'ack');
        return connection.toBroker(new BasicAck(channel, method.deliveryTag, method.multiple));
      case 'basic.nack':
        this.settle(method, method.requeue ? 'requeue' : 'reject');
        return connection.toBroker(
          new BasicNack(channel, method.deliveryTag, method.multiple, method.requeue),
        );
      case 'basic.reject':
        this.settle({ ...method, multiple: false }, method.requeue ? 'requeue' : 'reject');
        return connection.toBroker({ ...method, channel });
      case 'basic.recover':
      case 'basic.recover-async':
        if (!method.requeue) return this.passUnimplemented('requeue=false', method.type);
        this.settle({ deliveryTag: 0, multiple: true }, 'requeue');
        return this.ask({ type: 'basic.recover', channel, nowait: method.type === 'basic.recover-async' });
      case 'basic.cancel-ok':
        return connection.toBroker({ ...method, channel });
      case 'basic.qos':
        if (method.prefetchSize === 0) {
          this.prefetchCount = method.prefetchCount;
          this.ask({ ...method, channel });
        } else this.passUnimplemented(`prefetch_size!=0 (${method.prefetchSize})`, method.type);
        return;
      case 'basic.consume':
        return this.consume({ ...method, channel, queue: this.resolveQueue(method.queue) });
      case 'basic.cancel':
        return this.ask({ ...method, channel }, () => this.consumers.delete(method.consumerTag));
      case 'basic.get': {
        const queue = this.resolveQueue(method.queue);
        return this.ask({ ...method, channel, queue }, (answer) => {
          if (answer.type === 'basic.get-ok')
            this.noteDelivery(answer, { queueKey: connection.getQueueKey(queue), noAck: method.noAck });
        });
      }
      default:
        this.refuseMethod(method);
    }
  }

  /** Methods for queues, exchanges and bindings. */
  private passTopology(method: WireMethod): void {
    const channel = this.number;
    switch (method.type) {
      case 'queue.declare': {
        const name = stripLineBreaks(method.queue);
        const queue = method.passive ? this.resolveQueue(name) : name;
        return this.ask({ ...method, channel, queue }, (answer) => {
          if (answer.type === 'queue.declare-ok') this.lastQueue = answer.queue;
        });
      }
      case 'queue.delete':
        return this.ask({ ...method, channel, queue: this.resolveQueue(stripLineBreaks(method.queue)) });
      case 'queue.purge':
        return this.ask({ ...method, channel, queue: this.resolveQueue(method.queue) });
      case 'queue.bind':
      case 'queue.unbind': {
        const queue = this.resolveQueue(stripLineBreaks(method.queue));
        const exchange = stripLineBreaks(method.exchange);
        // If both names are empty, the queue's name is the routing key, too.
        const routingKey = method.queue === '' && method.routingKey === '' ? queue : method.routingKey;
        return this.ask({ ...method, channel, queue, exchange, routingKey });
      }
      case 'exchange.declare':
      case 'exchange.delete':
        return this.ask({ ...method, channel, exchange: stripLineBreaks(method.exchange) });
      case 'exchange.bind':
      case 'exchange.unbind': {
        const source = stripLineBreaks(method.source);
        const destination = stripLineBreaks(method.destination);
        return this.ask({ ...method, channel, source, destination });
      }
      default:
        this.refuseMethod(method);
    }
  }

  /** Methods that open and close the channel, or set its mode. */
  private passControl(method: WireMethod): void {
    const { number: channel, connection } = this;
    switch (method.type) {
      case 'confirm.select':
        connection.identity.habits.usesConfirms = true;
        return this.ask({ ...method, channel }, () => this.publishes.beginConfirms());
      case 'tx.select':
        return this.ask({ ...method, channel }, () => this.publishes.beginTransactions());
      case 'tx.commit':
      case 'tx.rollback':
        return this.endTransaction(method.type);
      case 'channel.open':
        return this.ask({ ...method, channel });
      case 'channel.flow':
        if (method.active) this.sayInTurn('channel.flow-ok', { active: true });
        else this.passUnimplemented('active=false', method.type);
        return;
      case 'channel.close':
        this.closeRequest = { method: method.type, sinceUs: connection.nowUs };
        return connection.toBroker({
          type: method.type,
          channel,
          code: method.replyCode,
          text: method.replyText,
        });
      case 'channel.close-ok':
        return;
      case 'access.request':
        return this.sayInTurn('access.request-ok', { ticket: 1 });
      default:
        this.refuseMethod(method);
    }
  }

  private refuseMethod({ type }: WireMethod): void {
    this.connection.refuse(503, 'the method is not for a server', type);
  }

  /** An empty name stands for the queue that was declared last. */
  private resolveQueue(name: string): string {
    return name === '' ? this.lastQueue : name;
  }

  private consume(request: Request & { readonly type: 'basic.consume' }): void {
    const { connection, consumers } = this;
    const { consumerTag, queue, noAck, exclusive, arguments: args } = request;
    const consumer: OpenConsumer = {
      consumerTag,
      queue,
      queueKey: connection.getQueueKey(queue),
      noAck,
      exclusive,
      arguments: args,
      prefetchCount: this.prefetchCount,
    };
    connection.recorder.consumerRequested(consumer.queueKey);
    if (consumerTag !== '' && !consumers.has(consumerTag)) consumers.set(consumerTag, consumer);
    this.ask(request, (answer) => {
      if (answer.type !== 'basic.consume-ok') return;
      consumers.set(answer.consumerTag, { ...consumer, consumerTag: answer.consumerTag });
      this.isCancelled = false;
      const { recorder, identity } = connection;
      // Replies and events have queues of their own, which nobody misses.
      if (noAck && !queue.startsWith('amq.')) identity.habits.acksAutomatically = true;
      recorder.consumerStarted(consumer.queueKey);
    });
  }

  /** Passes on a method that the broker answers. `answered` is called with the answer, before the client gets it. */
  private ask(request: Request, answered?: (answer: ChannelMethodFromServer) => void): void {
    const { type: method, nowait = false } = request;
    const queue = 'queue' in request ? request.queue : undefined;
    this.awaited.push({
      method,
      queue,
      sinceUs: this.connection.nowUs,
      nowait,
      ...(answered && { answered }),
    });
    this.connection.toBroker(request);
  }

  /** Sends an answer of the gateway after all answers that the broker still owes. */
  private sayInTurn<Name extends MethodName>(name: Name, fields: GivenFields<Name>): void {
    const say = (): void => this.say(name, fields);
    if (this.awaited.length === 0) say();
    else this.awaited.push({ say });
  }

  private settle(
    { deliveryTag, multiple }: { readonly deliveryTag: number; readonly multiple: boolean },
    how: 'ack' | 'reject' | 'requeue',
  ): void {
    for (const delivery of this.deliveries.take(deliveryTag, multiple))
      this.connection.recorder.settled(delivery, delivery.queueKey, how);
  }

  private endTransaction(type: 'tx.commit' | 'tx.rollback'): void {
    const messages = this.publishes.endTransaction();
    if (type === 'tx.rollback')
      for (const { sequence } of messages) this.connection.recorder.rolledBack(sequence);
    this.ask({ type, channel: this.number }, () => {
      if (type === 'tx.commit') for (const message of messages) this.noteConfirmed(message);
    });
  }

  // --- from the broker ----------------------------------------------------------------------------------------

  private say<Name extends MethodName>(name: Name, fields: GivenFields<Name>): void {
    this.sendConfirms();
    this.connection.write(encodeMethodFrame(this.number, name, fields));
  }

  /** Sends the waiting confirms together. Called before other output, and when there is no other output. */
  sendConfirms(): void {
    this.publishes.sendConfirms((deliveryTag, multiple) =>
      this.connection.write(encodeMethodFrame(this.number, 'basic.ack', { deliveryTag, multiple })),
    );
  }

  answered(method: ChannelMethodFromServer): void {
    const { number, connection } = this;
    const { recorder } = connection;
    switch (method.type) {
      case 'basic.deliver': {
        const { consumerTag, deliveryTag, redelivered, message } = method;
        const consumer = this.consumers.get(consumerTag);
        if (consumer !== undefined) this.noteDelivery(method, consumer);
        const { exchange, routingKey } = message;
        const fields = { consumerTag, deliveryTag, redelivered, exchange, routingKey };
        return connection.writeMessage(number, encodeMethodFrame(number, 'basic.deliver', fields), message);
      }
      case 'basic.return': {
        const { code, text, message } = method;
        recorder.returned(message, code);
        this.sendConfirms();
        const { exchange, routingKey } = message;
        const fields = { replyCode: code, replyText: text, exchange, routingKey };
        return connection.writeMessage(number, encodeMethodFrame(number, 'basic.return', fields), message);
      }
      case 'basic.ack':
        for (const message of this.publishes.confirmed(method.deliveryTag, method.multiple))
          this.noteConfirmed(message);
        return connection.hasOutput();
      case 'basic.nack': {
        const { deliveryTag, multiple } = method;
        for (const [, { sequence }] of this.publishes.take(deliveryTag, multiple))
          recorder.nacked(sequence, method);
        return this.say('basic.nack', { deliveryTag, multiple });
      }
      case 'basic.cancel': {
        const { consumerTag } = method;
        const consumer = this.consumers.get(consumerTag);
        if (consumer !== undefined) recorder.consumerCancelled(consumer.queueKey);
        this.consumers.delete(consumerTag);
        this.isCancelled = true;
        return this.say('basic.cancel', { consumerTag, nowait: true });
      }
      case 'channel.close': {
        const { code, text, during } = method;
        if (!connection.isPlugin) recorder.channelClosed(code, text);
        this.isClosing = true;
        return this.say('channel.close', {
          replyCode: code,
          replyText: text,
          ...(isMethodName(during) && getMethodIds(during)),
        });
      }
      case 'channel.close-ok': {
        const { refusal } = this;
        if (refusal === undefined) {
          this.say('channel.close-ok', {});
          connection.channelIsGone(number);
        } else {
          this.say('channel.close', { replyCode: refusal.code, replyText: refusal.text });
        }
        return;
      }
      default:
        this.answer(method);
    }
  }

  private answer(answer: ChannelMethodFromServer): void {
    const { awaited } = this;
    const oldest = awaited.shift();
    if (oldest !== undefined && 'method' in oldest) {
      oldest.answered?.(answer);
      if (!oldest.nowait) this.sayAnswer(answer);
    }
    for (let own = awaited[0]; own !== undefined && 'say' in own; own = awaited[0]) {
      awaited.shift();
      own.say();
    }
  }

  private sayAnswer(answer: ChannelMethodFromServer): void {
    const { number, connection } = this;
    if (answer.type === 'basic.get-ok') {
      const { deliveryTag, redelivered, messageCount, message } = answer;
      const { exchange, routingKey } = message;
      const fields = { deliveryTag, redelivered, messageCount, exchange, routingKey };
      return connection.writeMessage(number, encodeMethodFrame(number, 'basic.get-ok', fields), message);
    }
    const { type, channel: _number, ...fields } = answer;
    this.say(type, fields);
  }

  private noteDelivery(
    {
      deliveryTag,
      redelivered,
      message,
    }: { deliveryTag: number; redelivered: boolean; message: BasicMessage },
    { queueKey, noAck }: { readonly queueKey: string; readonly noAck: boolean },
  ): void {
    const { publisher, sequence } = message;
    this.connection.delivers(queueKey, message);
    this.connection.recorder.delivered(message, queueKey, redelivered);
    if (!noAck) this.deliveries.add(deliveryTag, { publisher, sequence, queueKey });
  }

  private noteConfirmed(message: PublishedMessage): void {
    this.connection.identity.confirmed(message);
    this.connection.recorder.confirmed(message.sequence);
  }

  /** Closes the channel with an error for which no method of the client is the cause. */
  closedByBroker(code: number, explanation: string): void {
    if (this.isClosing) return;
    const text = formatReplyText(code, explanation);
    const { recorder, isPlugin } = this.connection;
    if (!isPlugin) recorder.channelClosed(code, text);
    this.refusal = { code, text };
    this.isClosing = true;
    this.connection.toBroker({ type: 'channel.close', channel: this.number, code, text });
  }
}

/** The name of an object as RabbitMQ declares, binds and deletes it. Other methods take names as they are. */
function stripLineBreaks(name: string): string {
  return name.replaceAll(/[\r\n]/g, '');
}
