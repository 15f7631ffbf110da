/**
 * The connection of a client to a real node. It takes and hands over the same methods as the simulated connection, so
 * that the simulator's clients also work on real nodes. amqplib makes the handshake, encodes the methods and watches
 * the heartbeats. Its channels are not used, because the clients have their own.
 */
import type { Socket } from 'node:net';
import type { ChannelModel } from 'amqplib';
import { NO_RECORD } from '../../kernel/record-values.ts';
import { BasicMessage, type BasicProperties } from '../../rabbitmq/broker/amqp/basic-message.ts';
import type { BasicPublish } from '../../rabbitmq/broker/amqp/message-methods.ts';
import type { ChannelMethodFromServer, ClientMethod } from '../../rabbitmq/broker/amqp/methods.ts';
import type { ClientLoop } from '../adapters/clients/paced-loop.ts';
import type { ConnectionOwner } from '../../clients/connection.ts';
import type {
  ConnectionRequest,
  ExternalConnection,
  MessageIds,
} from '../adapters/clients/external-connections.ts';
import { DEFAULT_VHOST } from '../../world/records/resource-name.ts';

type FrameFields = Readonly<Record<string, unknown>>;

/** A frame as amqplib decodes it: a method, the properties and the size of a message, or a part of its body. */
interface AmqplibFrame {
  readonly id?: number;
  readonly channel: number;
  readonly fields?: FrameFields;
  readonly size?: number;
  readonly content?: Buffer;
}

/** The part of amqplib below its channels, which its types do not show. */
interface AmqplibInternals {
  readonly stream: Socket;
  /** Readers of the channels, with the stream to which each channel writes. */
  readonly channels: { readonly channel: object; readonly buffer: unknown }[];
  sendMethod(channel: number, method: number, fields: object): void;
  sendMessage(
    channel: number,
    method: number,
    fields: object,
    header: number,
    properties: FrameFields,
    body: Buffer,
  ): void;
}

/** AMQP's numbers of classes and their methods. The answer to a method has the next number, with two exceptions. */
const classes: Readonly<Record<string, readonly [number, Readonly<Record<string, number>>]>> = {
  channel: [20, { open: 10, close: 40 }],
  exchange: [40, { declare: 10, delete: 20, bind: 30, unbind: 40 }],
  queue: [50, { declare: 10, bind: 20, purge: 30, delete: 40, unbind: 50 }],
  basic: [
    60,
    {
      qos: 10,
      consume: 20,
      cancel: 30,
      publish: 40,
      return: 50,
      deliver: 60,
      get: 70,
      ack: 80,
      reject: 90,
      nack: 120,
    },
  ],
  confirm: [85, { select: 10 }],
  tx: [90, { select: 10, commit: 20, rollback: 30 }],
};
const numbers = new Map<string, number>();
for (const [name, [number, methods]] of Object.entries(classes))
  for (const [method, nth] of Object.entries(methods)) {
    numbers.set(`${name}.${method}`, number * 65_536 + nth);
    numbers.set(`${name}.${method}-ok`, number * 65_536 + nth + 1);
  }
numbers.set('exchange.unbind-ok', 40 * 65_536 + 51);
numbers.set('basic.get-empty', 60 * 65_536 + 72);
const names = new Map([...numbers].map(([name, number]) => [number, name]));
/** Number of the frame with a message's properties. */
const header = 60;
const withMessage = new Set(['basic.deliver', 'basic.return', 'basic.get-ok']);

/** The capabilities that amqplib reports to the broker, without `consumer_cancel_notify`. */
const withoutCancels = { publisher_confirms: true, 'basic.nack': true, 'connection.blocked': true };

const dialLimitMs = 4_000;
const closeLimitMs = 2_000;

/**
 * Password of a user. The scenario language has no passwords, so each user's password is the user's name, as for
 * `guest`.
 */
export function derivePassword(user: string): string {
  return user;
}

export interface BrokerAddress {
  readonly hostname: string;
  readonly port: number;
}

export interface ConnectionContext {
  readonly loop: ClientLoop;
  readonly messageIds: MessageIds;
  readonly getAddress: (node: string) => BrokerAddress;
  /** User of the clients that set the experiment up and drain the queues. */
  readonly setUpUser: string;
  /** Drops all packets from and to this port of the clients. */
  readonly blockPort: (port: number) => Promise<void>;
}

export class RealConnection implements ExternalConnection {
  private state: 'opening' | 'open' | 'closed' = 'opening';
  private model: ChannelModel | undefined;
  /** The loop runs due timers before it reports a loss, and amqplib throws if those still send. */
  private isLost = false;
  /** Settles when the packets of the connection no longer pass. */
  private blocking: Promise<void> | undefined;
  /**
   * Messages whose bodies are arriving, by channel, with the method that brings each and the number of missing bytes.
   */
  private readonly arriving = new Map<number, { method: FrameFields; missing: number }>();

  constructor(
    private readonly context: ConnectionContext,
    request: ConnectionRequest,
    private readonly owner: ConnectionOwner,
  ) {
    void this.open(request);
  }

  get isOpen(): boolean {
    return this.state === 'open';
  }

  get bytesWaiting(): number {
    return this.wire?.stream.writableLength ?? 0;
  }

  private get wire(): AmqplibInternals | undefined {
    return this.model?.connection as unknown as AmqplibInternals | undefined;
  }

  private async open(request: ConnectionRequest): Promise<void> {
    const { getAddress, setUpUser } = this.context;
    const { node, user = setUpUser, vhost = DEFAULT_VHOST, heartbeatUs, frameMaxBytes } = request;
    // The whole module is imported, because the program's bundle does not know the names that a CommonJS package
    // exports.
    const { default: amqplib } = await import('amqplib');
    const username = user;
    const password = derivePassword(user);
    const heartbeat = request.acceptsServerHeartbeat
      ? {}
      : { heartbeat: Math.round(heartbeatUs / 1_000_000) };
    const limitMs = request.library === undefined ? dialLimitMs : request.library.connectTimeoutUs / 1_000;
    const frameMax = frameMaxBytes === undefined ? {} : { frameMax: frameMaxBytes };
    const clientProperties = request.consumerCancelNotify === false ? { capabilities: withoutCancels } : {};
    const tcp = { ...(limitMs !== Infinity && { timeout: limitMs }), noDelay: true, clientProperties };
    try {
      const login = { ...getAddress(node), username, password, vhost, ...heartbeat, ...frameMax };
      this.model = await amqplib.connect(login, tcp);
    } catch (error) {
      return this.leave(() => this.owner.connectFailed(readCloseReason(error).text));
    }
    let reason: unknown;
    this.model.on('error', (error) => {
      reason = error;
    });
    this.model.on('close', (error) => {
      this.isLost = true;
      const { code, text } = readCloseReason(reason ?? error);
      this.leave(() => this.owner.connectionLost(code, text, NO_RECORD));
    });
    this.model.on('blocked', (why: string) => this.notify(() => this.owner.blocked?.(why)));
    this.model.on('unblocked', () => this.notify(() => this.owner.unblocked?.()));
    if (this.state === 'closed') this.abort();
    else {
      this.state = 'open';
      this.notify(() => this.owner.connected());
    }
  }

  send(method: ClientMethod): void {
    const { wire } = this;
    if (this.state !== 'open' || this.isLost || wire === undefined || !('channel' in method)) return;
    const { channel } = method;
    if (method.type === 'channel.open') this.listenOn(wire, channel);
    if (method.type === 'basic.publish') this.publish(wire, method);
    else {
      const closing = 'code' in method ? { replyCode: method.code, replyText: method.text } : {};
      const type = 'exchangeType' in method ? method.exchangeType : undefined;
      const fields = { ...method, ...closing, type, classId: 0, methodId: 0 };
      wire.sendMethod(channel, numbers.get(method.type)!, fields);
    }
  }

  private publish(wire: AmqplibInternals, method: BasicPublish): void {
    const { persistent, expirationMs, keptId, ...properties } = method.properties;
    const { messageIds } = this.context;
    const values = {
      ...properties,
      messageId: messageIds.format(keptId ?? method),
      // The tally must tell outputs with the same ID apart. Unlike a header, this is not copied to the next output.
      ...(keptId && { appId: messageIds.format(method) }),
      deliveryMode: persistent ? 2 : 1,
      expiration: expirationMs?.toString(),
    };
    const body = Buffer.alloc(method.bodyBytes, '.');
    wire.sendMessage(method.channel, numbers.get(method.type)!, method, header, values, body);
  }

  /** Reads a channel and all channels below it, because amqplib expects no gaps. */
  private listenOn({ channels, stream }: AmqplibInternals, channel: number): void {
    const reader = { accept: (frame: AmqplibFrame) => this.accept(frame), toClosed: () => {} };
    while (channels.length <= channel) channels.push({ channel: reader, buffer: stream });
  }

  private accept({ id, channel, fields = {}, size = 0, content }: AmqplibFrame): void {
    const type = id === undefined ? undefined : names.get(id);
    if (type !== undefined) {
      const { replyCode: code, replyText: text } = fields;
      const method = { ...fields, type, channel, code, text, because: NO_RECORD };
      if (withMessage.has(type)) this.arriving.set(channel, { method, missing: Infinity });
      else this.handOver(method);
      return;
    }
    const arriving = this.arriving.get(channel)!;
    if (content === undefined) {
      const message = this.getMessage(arriving.method, fields, size);
      arriving.method = { ...arriving.method, message };
      arriving.missing = size;
    } else arriving.missing -= content.length;
    if (arriving.missing === 0) this.handOver(arriving.method);
  }

  private getMessage(method: FrameFields, properties: FrameFields, bodyBytes: number): BasicMessage {
    const readId = (property: string) => this.context.messageIds.parse(String(properties[property]));
    const hasKeptId = properties['appId'] !== undefined;
    const { publisher, sequence } = readId(hasKeptId ? 'appId' : 'messageId');
    const { exchange, routingKey } = method as { readonly exchange: string; readonly routingKey: string };
    return new BasicMessage(
      publisher,
      sequence,
      exchange,
      routingKey,
      (hasKeptId ? { ...properties, keptId: readId('messageId') } : properties) as unknown as BasicProperties,
      bodyBytes,
      0,
    );
  }

  private handOver(method: FrameFields): void {
    this.notify(() => this.owner.channelMethod(method as unknown as ChannelMethodFromServer));
  }

  private notify(news: () => void): void {
    this.context.loop.input(() => {
      if (this.state !== 'closed') news();
    });
  }

  /** Notifies the owner that the connection has ended, unless the owner has ended it. */
  private leave(news: () => void): void {
    this.notify(() => {
      this.state = 'closed';
      news();
    });
  }

  /** Closes the connection in order, or by force if that takes too long. */
  close(): void {
    this.state = 'closed';
    const { model } = this;
    if (model === undefined) return;
    const limit = setTimeout(() => this.abort(), closeLimitMs);
    const closed = (): void => clearTimeout(limit);
    model.close().then(closed, closed);
  }

  /**
   * Ends the connection as if the client's process had been killed: the server sees a closed socket without an AMQP
   * close.
   */
  abort(): void {
    this.state = 'closed';
    const destroy = (): void => void this.wire?.stream.destroy(new Error('broken off'));
    if (this.blocking === undefined) destroy();
    else void this.blocking.then(destroy);
  }

  cutOff(): void {
    const { blockPort, loop } = this.context;
    this.blocking = blockPort(this.wire!.stream.localPort!).catch(loop.fail);
  }
}

/** Code and text of the method that closed a connection. The code is 0 if the socket just ended. */
function readCloseReason(error: unknown): { readonly code: number; readonly text: string } {
  if (!(error instanceof Error)) return { code: 0, text: 'connection closed' };
  const { code } = error as { readonly code?: unknown };
  const text = /with message "(.*)"/s.exec(error.message)?.[1] ?? error.message;
  return { code: typeof code === 'number' ? code : 0, text };
}
