/**
 * The decision whether a connection reads its socket. The connection stops reading when one of its channels is too slow
 * (BRK-46). It also stops at the next publish while a node on its side has a memory or disk alarm. Then nothing from
 * the client is read, not even acknowledgements and heartbeats (BRK-45). Methods that arrive meanwhile wait in order.
 * A direct connection is only notified of an alarm, and it is up to its link to pause (BRK-60).
 */
import { estimateWireBytes, type ClientMethod } from '../amqp/methods.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { Resource } from '../alarms/alarms.ts';
import type { ConserveResources } from '../channel-messages.ts';
import { SLICE_PUBLISHES } from '../channels/time-slice.ts';
import type { Connection } from './connection.ts';
import { Wait } from '../../../world/records/reasons.ts';

const { BRK_45, BRK_46, NET_34 } = rulesByName;

/**
 * The speed at which waiting publishes are read once the workload has raised an alarm: the 250 MB/s that RabbitMQ's
 * disk monitor assumes. Without a limit, all that an alarm has held back would arrive before the next one could act.
 */
const CATCH_UP_BYTES_PER_US = 250;
const CATCH_UP_STEP_BYTES = 1_000_000;
/** Processor time to parse the frames of a publish. An estimate: a quarter of what its channel needs. */
const PARSE_COST_US = 20;

export class ReadThrottle {
  readonly unread = new RingQueue<ClientMethod>();
  /** True while the connection does not read its socket. */
  isShut = false;
  /** The client supports `connection.blocked` and `connection.unblocked`. */
  tellsClient = false;
  private slowChannels = 0;
  private readonly shortages = new Set<Resource>();
  private blocked = false;
  /** The client's wait while it is blocked, and the record of the alarm behind it. */
  private wait: Wait | undefined;
  private alarm = NO_RECORD;
  /** The waiting publishes that were read since the last pause, and their bodies. */
  private caughtUpPublishes = 0;
  private caughtUpBytes = 0;
  private isPausing = false;

  constructor(private readonly connection: Connection) {}

  /** Handles a method that has arrived at the socket. */
  pass(method: ClientMethod): void {
    if (this.isShut) this.unread.push(method);
    else if (this.shortages.size > 0 && this.mustBlock(method)) {
      this.unread.push(method);
      this.block();
    } else this.connection.take(method);
  }

  channelIsSlow(): void {
    this.connection.vm.markRule(BRK_46);
    this.slowChannels += 1;
    this.openOrShut();
  }

  channelKeepsUp(): void {
    this.slowChannels -= 1;
    this.openOrShut();
  }

  /** Sets the resources that have an alarm when the connection opens. */
  begin(shortages: readonly Resource[]): void {
    for (const resource of shortages) this.shortages.add(resource);
    this.notifyDirectClient();
  }

  private notifyDirectClient(): void {
    if (this.connection.isDirect && this.tellsClient && this.shortages.size > 0) this.block();
  }

  conserve({ resource, conserve }: ConserveResources): void {
    if (conserve) this.shortages.add(resource);
    else this.shortages.delete(resource);
    if (!this.blocked) return this.notifyDirectClient();
    if (this.shortages.size > 0) return this.recordWait();
    this.blocked = false;
    this.endWait();
    if (this.tellsClient) this.connection.say({ type: 'connection.unblocked' });
    this.openOrShut();
  }

  /** Begins the wait, or another one if the alarm behind it has cleared and a later one keeps the block up. */
  private recordWait(): void {
    const { alarm, vm, clientSocket } = this.connection;
    if (alarm === NO_RECORD || alarm === this.alarm) return;
    this.alarm = alarm;
    this.wait ??= new Wait(vm.simulation.journal, 'host', clientSocket.farEnd.host.name);
    this.wait.begin('blocked', alarm, vm.node);
  }

  endWait(): void {
    this.alarm = NO_RECORD;
    this.wait?.end();
  }

  private mustBlock(method: ClientMethod): boolean {
    return method.type === 'basic.publish' && this.connection.isRunning && !this.connection.isDirect;
  }

  private block(): void {
    this.connection.vm.markRule(BRK_45);
    this.blocked = true;
    this.recordWait();
    if (this.tellsClient) {
      const reason = `low on ${[...this.shortages].join(' & ')}`;
      this.connection.say({ type: 'connection.blocked', reason, because: this.alarm });
    }
    this.openOrShut();
  }

  private openOrShut(): void {
    const isHeldByAlarm = this.blocked && !this.connection.isDirect;
    const isShut = isHeldByAlarm || this.slowChannels > 0 || this.isPausing;
    if (isShut === this.isShut) return;
    this.isShut = isShut;
    const { connection, unread } = this;
    if (isShut) return connection.gateShut();
    connection.dropUnreadable();
    // Waiting methods are read before new ones. One of them may shut the gate again.
    while (connection.alive && !this.isShut && unread.length > 0) {
      if (this.shortages.size > 0 && this.mustBlock(unread.peek()!)) this.block();
      else this.catchUp(unread.shift()!);
    }
    if (connection.alive && !this.isShut) connection.gateOpened();
  }

  private catchUp(method: ClientMethod): void {
    const { connection } = this;
    connection.take(method);
    connection.clientSocket.noteRead(estimateWireBytes(method));
    if (method.type !== 'basic.publish') return;
    this.caughtUpPublishes += 1;
    if (connection.vm.resources?.limitsCatchingUp === true) this.caughtUpBytes += method.bodyBytes;
    if (this.caughtUpPublishes === SLICE_PUBLISHES || this.caughtUpBytes >= CATCH_UP_STEP_BYTES) this.pause();
  }

  /** Takes the time for what was read, in which channels and queues work on (NET-34). */
  private pause(): void {
    const { connection } = this;
    const pauseUs = Math.max(
      this.caughtUpPublishes * PARSE_COST_US,
      Math.round(this.caughtUpBytes / CATCH_UP_BYTES_PER_US),
    );
    connection.vm.markRule(NET_34);
    this.caughtUpPublishes = 0;
    this.caughtUpBytes = 0;
    this.isPausing = true;
    connection.vm.simulation.after(pauseUs, Priority.timer, () =>
      connection.deliverUrgent(() => {
        this.isPausing = false;
        this.openOrShut();
      }),
    );
    this.openOrShut();
  }
}
