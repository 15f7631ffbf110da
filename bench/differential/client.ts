/**
 * A minimal AMQP client. Client libraries refuse or repair the invalid methods that programs send on purpose, and they
 * hide the order of frames.
 */
import { BASIC_CLASS } from '../../sim/tools/serve/protocol/message-frames.ts';
import {
  toNamedProperties,
  type NamedProperties,
  readContentHeader,
  writeNamed,
} from '../../sim/tools/serve/protocol/content.ts';
import {
  encodeBodyFrames,
  type Frame,
  encodeFrame,
  FrameReader,
  FrameType,
  encodeMethodFrame,
  PROTOCOL_HEADER,
} from '../../sim/tools/serve/protocol/frames.ts';
import {
  type GivenFields,
  type MethodName,
  readMethod,
  type WireMethod,
} from '../../sim/tools/serve/protocol/methods.ts';
import type { BrokerAccess, ProgramSocket } from './broker-access.ts';

const FRAME_MAX_BYTES = 131_072;
const CAPABILITIES = { publisher_confirms: true, 'basic.nack': true, consumer_cancel_notify: true };
const WITH_CONTENT: ReadonlySet<MethodName> = new Set(['basic.deliver', 'basic.get-ok', 'basic.return']);

export interface MessageContent {
  readonly body: string;
  readonly properties: NamedProperties;
}

export type ReceivedMethod = WireMethod & { readonly content?: MessageContent };
type MethodListener = (method: ReceivedMethod) => void;

/** Thrown if the broker neither replies nor closes the channel. */
export class NoReply extends Error {}

export class RawConnection {
  isOpen = true;
  private readonly socket: ProgramSocket;
  private readonly frames = new FrameReader(FRAME_MAX_BYTES);
  private readonly channels = new Map<number, RawChannel>();
  private isReady = false;

  /** `onError` gets the broker's `connection.close`. */
  constructor(
    readonly broker: BrokerAccess,
    private readonly onError: MethodListener,
  ) {
    // The reader is a server's, and expects the protocol header first.
    this.frames.push(PROTOCOL_HEADER);
    this.socket = broker.connect({
      received: (bytes) => this.frames.push(bytes).forEach((frame) => this.receive(frame)),
      closed: () => (this.isOpen = false),
    });
    this.socket.write(PROTOCOL_HEADER);
  }

  async openChannel(listener: MethodListener): Promise<RawChannel> {
    await this.waitUntil(() => this.isReady, 'connection.open');
    const channel = new RawChannel(this, this.channels.size + 1, listener);
    this.channels.set(channel.number, channel);
    await channel.call('channel.open', {});
    return channel;
  }

  async close(how: 'connection.close' | 'disconnect'): Promise<void> {
    if (how === 'disconnect') this.socket.end();
    else this.write(encodeMethodFrame(0, how, { replyCode: 200 }));
    await this.waitUntil(() => false, how);
  }

  write(...frames: readonly Buffer[]): void {
    if (this.isOpen) this.socket.write(Buffer.concat(frames));
  }

  /** Also returns when the connection closes. Throws NoReply. */
  async waitUntil(isDone: () => boolean, request: string): Promise<void> {
    if (!(await this.broker.waitUntil(() => !this.isOpen || isDone()))) throw new NoReply(request);
  }

  private receive(frame: Frame): void {
    if (frame.channel !== 0) return this.channels.get(frame.channel)?.receive(frame);
    if (frame.type !== FrameType.method) return;
    const method = readMethod(frame.payload);
    switch (method.type) {
      case 'connection.start':
        return this.write(
          encodeMethodFrame(0, 'connection.start-ok', {
            clientProperties: { capabilities: CAPABILITIES },
            mechanism: 'PLAIN',
            response: '\0guest\0guest',
            locale: 'en_US',
          }),
        );
      case 'connection.tune':
        return this.write(
          encodeMethodFrame(0, 'connection.tune-ok', {
            channelMax: method.channelMax,
            frameMax: FRAME_MAX_BYTES,
          }),
          encodeMethodFrame(0, 'connection.open', { virtualHost: '/' }),
        );
      case 'connection.open-ok':
        this.isReady = true;
        return;
      case 'connection.close':
        this.onError(method);
        this.write(encodeMethodFrame(0, 'connection.close-ok', {}));
        return this.hangUp();
      case 'connection.close-ok':
        return this.hangUp();
      default:
    }
  }

  private hangUp(): void {
    this.isOpen = false;
    this.socket.end();
  }
}

export class RawChannel {
  private isClosed = false;
  private reply: ReceivedMethod | undefined;
  private incomplete: { readonly method: WireMethod; properties: NamedProperties } | undefined;

  /** `listener` gets every method of the broker, including replies. */
  constructor(
    private readonly connection: RawConnection,
    readonly number: number,
    private readonly listener: MethodListener,
  ) {}

  get isOpen(): boolean {
    return !this.isClosed && this.connection.isOpen;
  }

  /** Returns the reply, or undefined if the channel closes instead. */
  async call<Name extends MethodName>(
    name: Name,
    fields: GivenFields<Name>,
  ): Promise<ReceivedMethod | undefined> {
    this.reply = undefined;
    this.send(name, fields);
    await this.connection.waitUntil(() => this.isClosed || this.reply !== undefined, name);
    return this.reply;
  }

  send<Name extends MethodName>(name: Name, fields: GivenFields<Name>): void {
    if (this.isOpen) this.connection.write(encodeMethodFrame(this.number, name, fields));
  }

  publish(fields: GivenFields<'basic.publish'>, { body, properties }: MessageContent): void {
    const bytes = Buffer.from(body);
    const header = encodeFrame(FrameType.header, this.number, (writer) => {
      writer.short(BASIC_CLASS);
      writer.short(0);
      writer.longlong(bytes.length);
      writeNamed(writer, properties);
    });
    const method = encodeMethodFrame(this.number, 'basic.publish', fields);
    this.connection.write(method, header, ...encodeBodyFrames(this.number, bytes, FRAME_MAX_BYTES));
  }

  /** The bodies of programs are never empty, and fit into one frame. */
  receive({ type, payload }: Frame): void {
    if (type === FrameType.method) {
      const method = readMethod(payload);
      if (WITH_CONTENT.has(method.type)) this.incomplete = { method, properties: {} };
      else this.dispatch(method);
    } else if (type === FrameType.header) {
      this.incomplete!.properties = toNamedProperties(readContentHeader(payload));
    } else {
      const { method, properties } = this.incomplete!;
      this.dispatch({ ...method, content: { body: payload.toString(), properties } });
    }
  }

  private dispatch(method: ReceivedMethod): void {
    this.listener(method);
    if (method.type === 'channel.close') this.send('channel.close-ok', {});
    if (method.type === 'channel.close' || method.type === 'channel.close-ok') this.isClosed = true;
    else if (/-(?:ok|empty)$/.test(method.type)) this.reply = method;
  }
}
