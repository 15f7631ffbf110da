/** A node with all parts that a broker needs, and clients that tests control. */
import { BasicPublish } from '../../../sim/rabbitmq/broker/amqp/message-methods.ts';
import {
  AMQP_PORT,
  estimateWireBytes,
  type ClientMethod,
  type ServerMethod,
} from '../../../sim/rabbitmq/broker/amqp/methods.ts';
import { NodeListeners } from '../../../sim/rabbitmq/broker/connections/listeners.ts';
import { BrokerNode, type BrokerOptions } from '../../../sim/rabbitmq/broker/broker-node.ts';
import {
  PREDECLARED_EXCHANGES,
  rabbitDurableExchange,
  rabbitExchange,
} from '../../../sim/rabbitmq/broker/routing/exchange.ts';
import type { NodeContext } from '../../../sim/rabbitmq/broker/node-context.ts';
import { Disk } from '../../../sim/world/erlang/disk.ts';
import { ErlangProcess } from '../../../sim/world/erlang/erlang-process.ts';
import { Vm } from '../../../sim/world/erlang/vm.ts';
import { Scheduler } from '../../../sim/kernel/process-execution.ts';
import { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import { Internet } from '../../../sim/world/network/dial.ts';
import { Network, PERFECT_LINK } from '../../../sim/world/network/network.ts';
import type { CloseReason, TcpEnd, TcpOwner } from '../../../sim/world/network/tcp.ts';
import { FakeDatabase } from './fake-database.ts';
import { FakeQueueType } from './fake-queue-type.ts';
import { testContext } from './test-context.ts';

const NODE = 'rabbit1';

/** The error text of an operation that found no leader within 60 s. */
export const TIMED_OUT_60_S =
  "NOT_FOUND - failed to perform operation on queue 'q' in vhost '/' due to timeout";

/** A record of the journal in readable form. */
export interface Witnessed {
  readonly record: string;
  readonly [field: string]: number | string;
}

export class Caller extends ErlangProcess {
  protected handleMessage(): void {}
}

export class BrokerWorld {
  readonly simulation = new Simulation({ seed: 'broker' });
  readonly network = new Network(this.simulation, () => PERFECT_LINK);
  readonly internet = new Internet(this.simulation, this.network);
  readonly scheduler = new Scheduler(this.simulation);
  readonly database = new FakeDatabase(this.simulation, [NODE, 'rabbit2']);
  readonly queues = new FakeQueueType();
  readonly cited = new Set<number>();
  readonly witnessed: Witnessed[] = [];
  readonly vm: Vm;
  readonly context: NodeContext;
  readonly node: BrokerNode;
  readonly listener: NodeListeners;
  mayConfirm = true;

  constructor(options: BrokerOptions = {}) {
    const disk = new Disk(this.simulation, () => 1000);
    this.vm = new Vm(this.scheduler, this.internet, {
      node: NODE,
      creation: 1,
      disk,
      netTicktimeUs: 60_000_000,
      cookie: 'c',
      tickPhaseUs: 1,
      markRule: (rule) => this.cited.add(rule.index),
    });
    // A test that withholds confirms stands for a minority that still has a peer (PAR-41).
    Object.defineProperty(this.vm.netKernel, 'hasConnection', { value: true });
    this.context = testContext({
      vm: this.vm,
      journal: this.simulation.journal,
      database: this.database,
      type: this.queues,
      mayConfirm: () => this.mayConfirm,
    });
    for (const exchange of PREDECLARED_EXCHANGES) {
      this.database.put(rabbitExchange, exchange.name, exchange);
      this.database.put(rabbitDurableExchange, exchange.name, exchange);
    }
    this.simulation.journal.onAny((type, { slots }) => {
      const witnessed: { record: string; [field: string]: number | string } = { record: type.name };
      let slot = 0;
      for (const { name, type: kind } of type.fields) {
        witnessed[name] = kind === 'name' ? this.simulation.journal.text(slots[slot]!) : slots[slot]!;
        if (kind === 'message') witnessed[name] = slots[++slot]!;
        slot += 1;
      }
      this.witnessed.push(witnessed);
    });
    this.node = new BrokerNode(this.context, options);
    this.listener = new NodeListeners(this.node);
    this.listener.open();
  }

  run(durationUs: number): void {
    this.simulation.run({ untilUs: this.simulation.nowUs + durationUs, maxEvents: Infinity });
  }

  /** Connects a client. Channel 1 is open unless the options say otherwise. */
  connect(
    options: {
      heartbeatUs?: number;
      host?: string;
      notified?: boolean;
      channel?: boolean;
      user?: string;
      keepHeard?: boolean;
    } = {},
  ): TestClient {
    const client = new TestClient(this, options.host ?? 'client');
    client.connect(options.heartbeatUs ?? 0, options.notified ?? true, options.user);
    if (options.channel !== false) client.say({ type: 'channel.open', channel: 1 });
    this.run(10_000);
    if (options.keepHeard !== true) client.heard.length = 0;
    return client;
  }

  caller(): Caller {
    return new Caller(this.vm, 'caller');
  }

  records(name: string): Witnessed[] {
    return this.witnessed.filter(({ record }) => record === name);
  }
}

const NO_ARGUMENTS = {};

export class TestClient implements TcpOwner {
  readonly heard: ServerMethod[] = [];
  closedBy: CloseReason | undefined;
  closedAtUs = 0;
  end!: TcpEnd;
  private readonly world: BrokerWorld;
  private readonly host: string;
  private sequence = 0;

  constructor(world: BrokerWorld, host: string) {
    this.world = world;
    this.host = host;
  }

  receive(payload: object): void {
    this.heard.push(payload as ServerMethod);
  }

  closed(reason: CloseReason): void {
    this.closedBy = reason;
    this.closedAtUs = this.world.simulation.nowUs;
  }

  /** Opens a socket and sends nothing. */
  dial(chatterIntervalUs: number): void {
    this.world.internet.dial({
      from: this.world.internet.host(this.host),
      to: NODE,
      port: AMQP_PORT,
      timeoutUs: 1_000_000,
      options: { chatterIntervalUs },
      opened: (end) => {
        this.end = end;
        end.owner = this;
      },
      failed: () => {},
    });
    this.world.run(10_000);
  }

  connect(heartbeatUs: number, notified: boolean, user?: string): void {
    this.dial(heartbeatUs);
    this.say({ type: 'protocol-header' });
    this.say({
      type: 'connection.start-ok',
      consumerCancelNotify: notified,
      connectionBlocked: true,
      ...(user !== undefined && { user }),
    });
    this.say({ type: 'connection.tune-ok', channelMax: 0, heartbeatUs });
    this.say({ type: 'connection.open' });
  }

  say(method: ClientMethod): void {
    this.end.send(method, estimateWireBytes(method));
  }

  /** Sends a method and returns the answers that arrive within `durationUs`. */
  ask(method: ClientMethod, durationUs = 10_000): ServerMethod[] {
    this.heard.length = 0;
    this.say(method);
    this.world.run(durationUs);
    return [...this.heard];
  }

  declare(
    queue: string,
    flags: Partial<Record<'durable' | 'exclusive' | 'passive' | 'autoDelete', boolean>> = {},
  ) {
    return this.ask({
      type: 'queue.declare',
      channel: 1,
      queue,
      passive: false,
      durable: false,
      exclusive: false,
      autoDelete: false,
      arguments: NO_ARGUMENTS,
      ...flags,
    });
  }

  declareExchange(
    exchange: string,
    exchangeType: string,
    flags: { durable?: boolean; autoDelete?: boolean } = {},
  ) {
    return this.ask({
      type: 'exchange.declare',
      channel: 1,
      exchange,
      exchangeType,
      passive: false,
      durable: false,
      autoDelete: false,
      internal: false,
      arguments: NO_ARGUMENTS,
      ...flags,
    });
  }

  bind(queue: string, exchange: string, routingKey: string) {
    return this.ask({ type: 'queue.bind', channel: 1, queue, exchange, routingKey, arguments: NO_ARGUMENTS });
  }

  consume(queue: string, consumerTag: string, options: { noAck?: boolean; cancelOnFailover?: boolean } = {}) {
    const args: Record<string, boolean> = options.cancelOnFailover ? { 'x-cancel-on-ha-failover': true } : {};
    const noAck = options.noAck ?? false;
    return this.ask({
      type: 'basic.consume',
      channel: 1,
      queue,
      consumerTag,
      noAck,
      exclusive: false,
      arguments: args,
    });
  }

  /** Publishes a message without waiting. Returns its sequence number. */
  publish(exchange: string, routingKey: string, mandatory = false): number {
    this.sequence += 1;
    const properties = { persistent: true };
    this.say(new BasicPublish(1, exchange, routingKey, mandatory, 1, this.sequence, properties, 100));
    return this.sequence;
  }
}

/** The queues that each publish was delivered to, in the order of the publishes. */
export function deliveredTo(world: BrokerWorld): string[][] {
  return world.queues.seen.flatMap((seen) => (seen.what === 'deliver' ? [seen.queues] : []));
}
