/**
 * The AMQP client of the management plugin. It runs on the node itself. The HTTP API declares, publishes and gets
 * through it, so that the node checks a request like the method of any client.
 */
import type { LiveClient, LiveCluster } from '../live-cluster.ts';
import type { ClientSocket } from '../gateway/client-socket.ts';
import { FRAME_MAX } from '../gateway/negotiation.ts';
import { BASIC_CLASS } from '../protocol/message-frames.ts';
import type { Login } from '../gateway/handshake.ts';
import { NodeRefusal } from './node-questions.ts';
import {
  type ContentHeader,
  type NamedProperties,
  readContentHeader,
  writeNamed,
} from '../protocol/content.ts';
import {
  encodeBodyFrames,
  FRAME_OVERHEAD_BYTES,
  encodeFrame,
  FrameReader,
  FrameType,
  encodeMethodFrame,
  PROTOCOL_HEADER,
} from '../protocol/frames.ts';
import { type GivenFields, type MethodName, readMethod, type WireMethod } from '../protocol/methods.ts';

/** Thrown if the node has closed the channel or the connection with an error. */
export class AmqpRefusal extends Error {
  constructor(
    readonly code: number,
    /** The node's text, such as `NOT_FOUND - no queue 'orders' in vhost '/'`. */
    text: string,
  ) {
    super(text);
  }

  /** The text without the name of its code. */
  get explanation(): string {
    return this.message.replace(/^[A-Z_]+ - /, '');
  }
}

const CHANNEL = 1;

export interface GotMessage {
  readonly method: WireMethod & { readonly type: 'basic.get-ok' };
  readonly header: ContentHeader;
  readonly body: Buffer;
}

export class PluginClient implements ClientSocket {
  private readonly client: LiveClient;
  private readonly reader = new FrameReader(FRAME_MAX);
  private readonly arrived: WireMethod[] = [];
  /** The content that follows the last method, as far as it has arrived. */
  private header: ContentHeader | undefined;
  private body: Buffer[] = [];
  private isOver = false;
  private wake: () => void = () => {};

  private constructor(
    cluster: LiveCluster,
    private readonly node: string,
  ) {
    // The reader expects the first bytes of a client.
    this.reader.push(PROTOCOL_HEADER);
    this.client = cluster.connect(node, this, true);
  }

  /** Connects, does `work`, and closes the connection. Throws AmqpRefusal and NodeRefusal. */
  static async use<Result>(
    cluster: LiveCluster,
    { node, login, vhost }: { readonly node: string; readonly login: Login; readonly vhost: string },
    work: (client: PluginClient) => Promise<Result>,
  ): Promise<Result> {
    const client = new PluginClient(cluster, node);
    client.send(
      PROTOCOL_HEADER,
      encodeMethodFrame(0, 'connection.start-ok', {
        clientProperties: {
          connection_name: 'http-api',
          capabilities: { authentication_failure_close: true },
        },
        mechanism: 'PLAIN',
        response: `\0${login.user}\0${login.password}`,
      }),
      encodeMethodFrame(0, 'connection.tune-ok', { channelMax: CHANNEL, frameMax: FRAME_MAX }),
      encodeMethodFrame(0, 'connection.open', { virtualHost: vhost }),
      encodeMethodFrame(CHANNEL, 'channel.open', {}),
    );
    try {
      await client.answer('channel.open-ok');
      return await work(client);
    } finally {
      client.client.closed();
    }
  }

  /** Calls a method and resolves with its answer. */
  async call<Name extends MethodName>(name: Name, fields: GivenFields<Name>): Promise<WireMethod> {
    this.send(encodeMethodFrame(CHANNEL, name, fields));
    return this.next();
  }

  /** Sends a method that has no answer. */
  cast<Name extends MethodName>(name: Name, fields: GivenFields<Name>): void {
    this.send(encodeMethodFrame(CHANNEL, name, fields));
  }

  /** Publishes a message. Resolves with true if a queue took it. */
  async publish(
    exchange: string,
    routingKey: string,
    properties: NamedProperties,
    body: Buffer,
  ): Promise<boolean> {
    await this.call('confirm.select', {});
    this.send(
      encodeMethodFrame(CHANNEL, 'basic.publish', { exchange, routingKey, mandatory: true }),
      encodeFrame(FrameType.header, CHANNEL, (writer) => {
        writer.short(BASIC_CLASS);
        writer.short(0);
        writer.longlong(body.length);
        writeNamed(writer, properties);
      }),
      ...encodeBodyFrames(CHANNEL, body, FRAME_MAX - FRAME_OVERHEAD_BYTES),
    );
    let isRouted = true;
    for (;;) {
      const { type } = await this.next();
      if (type !== 'basic.return') return isRouted && type === 'basic.ack';
      isRouted = false;
    }
  }

  /** Gets a message. Null: the queue is empty. */
  async get(queue: string, noAck: boolean): Promise<GotMessage | null> {
    const method = await this.call('basic.get', { queue, noAck });
    if (method.type !== 'basic.get-ok') return null;
    while (this.header === undefined || countBytes(this.body) < this.header.bodyBytes) await this.more();
    return { method, header: this.header, body: Buffer.concat(this.body) };
  }

  private async answer(expected: MethodName): Promise<void> {
    while ((await this.next()).type !== expected);
  }

  private async next(): Promise<WireMethod> {
    for (;;) {
      const method = this.arrived.shift();
      if (method?.type === 'channel.close' || method?.type === 'connection.close')
        throw new AmqpRefusal(method.replyCode, method.replyText);
      if (method !== undefined) return method;
      await this.more();
    }
  }

  private async more(): Promise<void> {
    if (this.isOver) throw new NodeRefusal({ reason: 'nodedown', detail: `${this.node} is not responding` });
    await new Promise<void>((resolve) => {
      this.wake = resolve;
    });
  }

  private send(...frames: readonly Buffer[]): void {
    this.client.received(Buffer.concat(frames));
  }

  // --- the socket, as the gateway sees it ---------------------------------------------------------------------

  write(bytes: readonly Buffer[]): void {
    for (const { type, payload } of this.reader.push(Buffer.concat(bytes))) {
      if (type === FrameType.method) {
        this.header = undefined;
        this.body = [];
        this.arrived.push(readMethod(payload));
      } else if (type === FrameType.header) this.header = readContentHeader(payload);
      else if (type === FrameType.body) this.body.push(payload);
    }
    this.wake();
  }

  end(): void {
    this.isOver = true;
    this.wake();
  }

  reset(): void {
    this.end();
  }

  read(): void {}
}

function countBytes(parts: readonly Buffer[]): number {
  return parts.reduce((sum, { length }) => sum + length, 0);
}
