/**
 * A broker that tests control. It answers the handshake, opens channels and confirms publishes by itself, and passes
 * all other methods to the test. The file also has the small network around the broker.
 */
import { BasicAck, BasicDeliver, type BasicPublish } from '../../sim/rabbitmq/broker/amqp/message-methods.ts';
import { BasicMessage } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import {
  AMQP_PORT,
  estimateWireBytes,
  type ClientMethod,
  type ServerMethod,
} from '../../sim/rabbitmq/broker/amqp/methods.ts';
import type { ClientContext } from '../../sim/clients/connection.ts';
import { renderRecord, type RenderedRecord } from '../../sim/kernel/journal-text.ts';
import { Simulation } from '../../sim/kernel/virtual-clock.ts';
import { Internet } from '../../sim/world/network/dial.ts';
import { Network, PERFECT_LINK } from '../../sim/world/network/network.ts';
import type { CloseReason, TcpEnd } from '../../sim/world/network/tcp.ts';

export const SECOND = 1_000_000;

export class ClientWorld {
  readonly simulation = new Simulation({ seed: 'clients' });
  readonly network = new Network(this.simulation, () => PERFECT_LINK);
  readonly internet = new Internet(this.simulation, this.network);
  readonly context: ClientContext = {
    internet: this.internet,
    markRule: () => {},
    answerTimeoutUs: 15 * SECOND,
  };
  readonly records: RenderedRecord[] = [];

  constructor() {
    const { journal } = this.simulation;
    journal.onAny((type, { timeUs, slots }) => this.records.push(renderRecord(type, timeUs, slots, journal)));
  }

  /** Starts a broker on this node. */
  broker(node: string): FakeBroker {
    return new FakeBroker(this, node);
  }

  /** Runs until `seconds` from the start. */
  runTo(seconds: number): void {
    this.simulation.run({ untilUs: Math.round(seconds * SECOND), maxEvents: 1e7 });
  }

  of(type: string): RenderedRecord[] {
    return this.records.filter(({ record }) => record === type);
  }

  count(type: string): number {
    return this.of(type).length;
  }
}

/** The behaviour of a broker on its connections. */
interface Manners {
  readonly heartbeatUs: number;
  readonly confirms: boolean;
  readonly silent: boolean;
  /** Handles a method. Returns true if the test has answered it. */
  readonly answer: (method: ClientMethod, session: FakeSession) => boolean;
}

export class FakeSession {
  readonly received: ClientMethod[] = [];
  closedBy: CloseReason | undefined;
  private readonly broker: Manners;
  private readonly end: TcpEnd;
  private published = 0;
  private deliveries = 0;

  constructor(broker: Manners, end: TcpEnd) {
    this.broker = broker;
    this.end = end;
    end.owner = {
      receive: (payload) => this.receive(payload as ClientMethod),
      closed: (reason) => (this.closedBy = reason),
    };
  }

  send(method: ServerMethod): void {
    this.end.send(method, estimateWireBytes(method));
  }

  deliver(publisher: number, sequence: number, redelivered = false): void {
    this.deliveries += 1;
    const message = new BasicMessage(publisher, sequence, '', 'q', { persistent: true }, 100, sequence);
    this.send(new BasicDeliver(1, 'tag', this.deliveries, redelivered, message));
  }

  break(how: 'fin' | 'reset'): void {
    this.end.close(how);
  }

  of<T extends ClientMethod['type']>(type: T): Extract<ClientMethod, { type: T }>[] {
    return this.received.filter(
      (method): method is Extract<ClientMethod, { type: T }> => method.type === type,
    );
  }

  private receive(method: ClientMethod): void {
    this.received.push(method);
    if (this.broker.silent) return;
    if (this.broker.answer(method, this)) return;
    switch (method.type) {
      case 'protocol-header':
        return this.send({ type: 'connection.start' });
      case 'connection.start-ok':
        return this.send({ type: 'connection.tune', channelMax: 2047, heartbeatUs: this.broker.heartbeatUs });
      case 'connection.open':
        return this.send({ type: 'connection.open-ok' });
      case 'connection.close':
        return this.send({ type: 'connection.close-ok' });
      case 'channel.open':
        return this.send({ type: 'channel.open-ok', channel: method.channel });
      case 'channel.close':
        return this.send({ type: 'channel.close-ok', channel: method.channel });
      case 'confirm.select':
        this.published = 0;
        return this.send({ type: 'confirm.select-ok', channel: method.channel });
      case 'queue.declare':
        return this.send({
          type: 'queue.declare-ok',
          channel: method.channel,
          queue: method.queue,
          messageCount: 0,
          consumerCount: 0,
        });
      case 'basic.qos':
        return this.send({ type: 'basic.qos-ok', channel: method.channel });
      case 'basic.consume':
        return this.send({ type: 'basic.consume-ok', channel: method.channel, consumerTag: 'tag' });
      case 'basic.publish':
        this.published += 1;
        if (this.broker.confirms) this.send(new BasicAck(method.channel, this.published, false));
        return;
      default:
    }
  }
}

class FakeBroker {
  readonly sessions: FakeSession[] = [];
  heartbeatUs = 60 * SECOND;
  confirms = true;
  /** True if the broker accepts connections and sends nothing. */
  silent = false;
  /** Handles a method. Returns true if the test has answered it. */
  answer: (method: ClientMethod, session: FakeSession) => boolean = () => false;
  private readonly world: ClientWorld;
  private readonly node: string;

  constructor(world: ClientWorld, node: string) {
    this.world = world;
    this.node = node;
    this.open();
  }

  open(): void {
    this.world.internet
      .host(this.node)
      .listen(AMQP_PORT, (end) => this.sessions.push(new FakeSession(this, end)));
  }

  shut(): void {
    this.world.internet.host(this.node).stopListening(AMQP_PORT);
  }

  get session(): FakeSession {
    return this.sessions.at(-1)!;
  }

  /** All publishes on all connections, in order. */
  get published(): BasicPublish[] {
    return this.sessions.flatMap((session) => session.of('basic.publish'));
  }
}
