/**
 * Empties every queue at the end of a run through each node in turn, to find the messages that are left. A queue that
 * does not answer within 6 s is given up on that node. Every message becomes a `drained` record.
 */
import { BasicAck, type BasicDeliver } from '../rabbitmq/broker/amqp/message-methods.ts';
import { DEFAULT_VHOST } from '../world/records/resource-name.ts';
import type { ChannelMethodFromClient, ChannelMethodFromServer } from '../rabbitmq/broker/amqp/methods.ts';
import { Priority, type EventHandle, type Simulation } from '../kernel/virtual-clock.ts';
import { drained } from '../world/records/messages.ts';
import { inTurn } from '../kernel/callbacks.ts';
import type { NodeId, QueueId } from '../world/records/names.ts';
import { connect } from './amqp-connection.ts';
import {
  resolveQueueId,
  type ClientConnection,
  type ClientContext,
  type ConnectionOwner,
} from './connection.ts';
import { PASSIVE } from './declarations.ts';

const CHANNEL_TIMEOUT_US = 3_000_000;
const ANSWER_TIMEOUT_US = 6_000_000;
const CLOSE_TIMEOUT_US = 2_000_000;
const PREFETCH = 1000;
const CONSUMER = { consumerTag: '', noAck: false, exclusive: false, arguments: {} };
/** An empty queue sends nothing for this time. `IDLE_WHILE_OWING_US`: it has announced more messages than it sent. */
const IDLE_US = 500_000;
const IDLE_WHILE_OWING_US = 2_500_000;
const LOOK_INTERVAL_US = 50_000;
const HEARTBEAT_US = 60_000_000;
/** The queues that one lane empties in turn. More queues get more lanes side by side, so the time does not grow. */
const QUEUES_IN_A_LANE = 100;

export interface QueueToDrain {
  readonly vhost: string;
  readonly name: string;
}

/** Empties `queues` through each of `nodes` in turn, then calls `done`. */
export function drain(
  context: ClientContext,
  nodes: readonly string[],
  queues: readonly QueueToDrain[],
  done: () => void,
): void {
  const vhosts = [...new Set([DEFAULT_VHOST, ...queues.map(({ vhost }) => vhost)])];
  const places = nodes.flatMap((node) => vhosts.map((vhost) => ({ node, vhost })));
  const drainAt = ({ node, vhost }: (typeof places)[number], next: () => void): void => {
    const there = queues.filter((queue) => queue.vhost === vhost).map(({ name }) => name);
    new NodeDrain(context, node, vhost, there, next).begin();
  };
  inTurn(places, drainAt, done);
}

/** The connection to one node and virtual host, with its lanes. */
class NodeDrain implements ConnectionOwner {
  readonly simulation: Simulation;
  readonly nodeId: NodeId;
  connection: ClientConnection | undefined;
  private readonly lanes: readonly DrainLane[];
  private over = false;

  constructor(
    private readonly context: ClientContext,
    private readonly node: string,
    private readonly vhost: string,
    queues: readonly string[],
    private readonly done: () => void,
  ) {
    this.simulation = context.internet.simulation;
    this.nodeId = this.simulation.journal.intern(node);
    const count = Math.max(1, Math.ceil(queues.length / QUEUES_IN_A_LANE));
    const share = (nth: number): string[] => queues.filter((_queue, at) => at % count === nth);
    this.lanes = Array.from({ length: count }, (_, nth) => new DrainLane(this, nth + 1, count, share(nth)));
  }

  queueId(queue: string): QueueId {
    return resolveQueueId(this.context, this.node, this.vhost, queue);
  }

  begin(): void {
    const from = this.context.internet.host('client-drain');
    const options = { from, node: this.node, heartbeatUs: HEARTBEAT_US, vhost: this.vhost };
    this.connection = connect(this.context, options, this);
  }

  connected(): void {
    for (const lane of this.lanes) lane.begin();
  }

  connectFailed(): void {
    this.finish();
  }

  connectionLost(): void {
    for (const lane of this.lanes) lane.connectionLost();
    if (!this.over && this.lanes.some(({ isEmpty }) => !isEmpty)) this.begin();
    else this.finish();
  }

  channelMethod(method: ChannelMethodFromServer): void {
    if (!this.over) this.lanes[(method.channel - 1) % this.lanes.length]!.receive(method);
  }

  /** Called when a lane has emptied its last queue. */
  laneEnded(): void {
    if (this.lanes.some(({ isOver }) => !isOver)) return;
    this.connection?.close();
    this.finish();
  }

  private finish(): void {
    if (this.over) return;
    this.over = true;
    for (const lane of this.lanes) lane.stop();
    this.done();
  }
}

/** A share of the queues, emptied in turn. Each queue has its own channel, because an error closes the channel. */
class DrainLane {
  private next = 0;
  /** The number of queues that the lane has opened over the present connection. */
  private askedHere = 0;
  private queueId = 0 as QueueId;
  private promised = 0;
  private taken = 0;
  private lastUs = 0;
  private timer: EventHandle = 0;
  /** True when no queue is left and the last one has answered or was given up. */
  isOver = false;

  constructor(
    private readonly place: NodeDrain,
    private channel: number,
    /** The number of lanes, and the step between a lane's channel numbers, so that no two lanes share a channel. */
    private readonly lanes: number,
    private readonly queues: readonly string[],
  ) {}

  /** Returns whether the lane has opened all its queues. */
  get isEmpty(): boolean {
    return this.next >= this.queues.length;
  }

  /** Called when the connection is open, for the first time or again. */
  begin(): void {
    this.askedHere = 0;
    if (!this.isOver) this.nextQueue('was-closed');
  }

  /**
   * Handles the loss of the connection. A queue that does not answer can cost the whole connection some time after it
   * was given up. Therefore the latest queue gets a second try over a new connection, unless it was the first queue on
   * the lost connection.
   */
  connectionLost(): void {
    this.stop();
    if (!this.isOver && this.askedHere > 1) this.next -= 1;
  }

  /** Opens the next queue. A channel number can be used again only if its channel was closed. */
  private nextQueue(channel: 'was-closed' | 'may-be-open'): void {
    const queue = this.queues[this.next];
    if (queue === undefined) {
      this.isOver = true;
      return this.place.laneEnded();
    }
    this.next += 1;
    this.askedHere += 1;
    if (channel === 'may-be-open') this.channel += this.lanes;
    this.taken = 0;
    this.queueId = this.place.queueId(queue);
    this.send({ type: 'channel.open', channel: this.channel });
    this.wait(CHANNEL_TIMEOUT_US, () => this.nextQueue('may-be-open'));
  }

  receive(method: ChannelMethodFromServer): void {
    const { channel, place } = this;
    if (method.channel !== channel || this.isOver) return;
    const queue = this.queues[this.next - 1]!;
    switch (method.type) {
      case 'basic.deliver':
        return this.take(method);
      case 'channel.open-ok':
        this.send({ type: 'queue.declare', channel, queue, ...PASSIVE });
        return this.wait(ANSWER_TIMEOUT_US, () => this.nextQueue('may-be-open'));
      case 'queue.declare-ok':
        this.promised = method.messageCount;
        this.lastUs = place.simulation.nowUs;
        return this.send({ type: 'basic.qos', channel, prefetchCount: PREFETCH });
      case 'basic.qos-ok':
        this.send({ type: 'basic.consume', channel, queue, ...CONSUMER });
        return this.wait(ANSWER_TIMEOUT_US, () => this.nextQueue('may-be-open'));
      case 'basic.consume-ok':
        return this.look();
      case 'channel.close':
        this.send({ type: 'channel.close-ok', channel });
        return this.nextQueue('was-closed');
      case 'channel.close-ok':
        return this.nextQueue('was-closed');
      default:
    }
  }

  private send(method: ChannelMethodFromClient): void {
    this.place.connection?.send(method);
  }

  private take(delivery: BasicDeliver): void {
    const { simulation, nodeId } = this.place;
    const { message, redelivered } = delivery;
    this.taken += 1;
    this.lastUs = simulation.nowUs;
    simulation.journal.record(drained, { message, queue: this.queueId, node: nodeId, redelivered });
    this.place.connection?.sendSmall(new BasicAck(delivery.channel, delivery.deliveryTag, false));
  }

  private look(): void {
    const idleUs = this.taken < this.promised ? IDLE_WHILE_OWING_US : IDLE_US;
    if (this.place.simulation.nowUs - this.lastUs < idleUs)
      return this.wait(LOOK_INTERVAL_US, () => this.look());
    this.send({ type: 'channel.close', channel: this.channel, code: 200, text: 'Goodbye' });
    this.wait(CLOSE_TIMEOUT_US, () => this.nextQueue('may-be-open'));
  }

  private wait(delayUs: number, action: () => void): void {
    this.stop();
    this.timer = this.place.simulation.after(delayUs, Priority.timer, action);
  }

  stop(): void {
    this.place.simulation.cancel(this.timer);
  }
}
