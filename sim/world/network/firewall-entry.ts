/**
 * What a firewall, a NAT gateway or a load balancer remembers of one connection (NET-30). It forgets the connection
 * after its idle timeout, and from then on drops its packets in both directions. To the connection, that is a cut which
 * never heals. Other connections on the same links are not affected.
 */
import { Priority, type EventHandle, type Simulation } from '../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { connectionForgotten } from '../records/cluster.ts';
import { cite } from '../records/reasons.ts';
import type { Link, LinkListener, PacketPath } from './network.ts';

/** The connection of an entry. */
export interface TrackedConnection {
  /** The record of a fault that silences the connection now; `NO_RECORD` if there is none. */
  findFault(): RecordNumber;
  /** The last heartbeat that has come through in a direction whose other data ended at `wroteUs`. */
  findLastHeartbeatUs(direction: number, wroteUs: number): number;
  forgotten(record: RecordNumber, lastPacketUs: number): void;
}

export class FirewallEntry {
  /** The two directions, in the order of the links. */
  readonly paths: readonly [TrackedPath, TrackedPath];
  /** The record of the moment at which the entry expired; `NO_RECORD` until then. */
  expiredBy = NO_RECORD;
  readonly timeoutUs: number;
  private lastPacketUs: number;
  private timer: EventHandle;

  /** Undefined if neither link has an idle timeout. */
  static create(
    simulation: Simulation,
    links: readonly [Link, Link],
    firstEnd: { track(): TrackedConnection },
  ): FirewallEntry | undefined {
    const strictest = links[0].idleTimeoutUs <= links[1].idleTimeoutUs ? links[0] : links[1];
    return strictest.idleTimeoutUs === Infinity
      ? undefined
      : new FirewallEntry(simulation, links, strictest, firstEnd.track());
  }

  private constructor(
    private readonly simulation: Simulation,
    links: readonly [Link, Link],
    private readonly strictest: Link,
    private readonly connection: TrackedConnection,
  ) {
    this.paths = [new TrackedPath(simulation, links[0], this), new TrackedPath(simulation, links[1], this)];
    this.timeoutUs = strictest.idleTimeoutUs;
    this.lastPacketUs = simulation.nowUs;
    this.timer = simulation.after(this.timeoutUs, Priority.network, () => this.check());
  }

  /** Notes bytes that pass from now on, for `durationUs`. */
  notePackets(durationUs = 0): void {
    this.lastPacketUs = Math.max(this.lastPacketUs, this.simulation.nowUs + durationUs);
  }

  release(): void {
    this.simulation.cancel(this.timer);
  }

  private check(): void {
    const { simulation, connection, timeoutUs } = this;
    const heartbeatsUs = this.paths.map(({ wroteUs }, direction) =>
      connection.findLastHeartbeatUs(direction, wroteUs),
    );
    const lastUs = Math.max(this.lastPacketUs, ...heartbeatsUs);
    const leftUs = lastUs + timeoutUs - simulation.nowUs;
    if (leftUs > 0) {
      this.timer = simulation.after(leftUs, Priority.network, () => this.check());
      return;
    }
    const { journal } = simulation;
    const { from, to } = this.strictest;
    this.expiredBy = journal.record(connectionForgotten, {
      subject: from,
      on: to,
      because: connection.findFault(),
    });
    cite(journal, this.expiredBy, 'network_link', `${from} ${to}`, { idle_timeout: { us: timeoutUs } });
    connection.forgotten(this.expiredBy, lastUs);
  }
}

/** One direction through the firewall. */
class TrackedPath implements PacketPath {
  wroteUs = 0;

  constructor(
    private readonly simulation: Simulation,
    private readonly link: Link,
    private readonly entry: FirewallEntry,
  ) {}

  get isCut(): boolean {
    return this.entry.expiredBy !== NO_RECORD || this.link.isCut;
  }

  get because(): RecordNumber {
    return this.entry.expiredBy || this.link.because;
  }

  transmitUs(bytes: number): number {
    const delayUs = this.link.transmitUs(bytes);
    this.wroteUs = this.simulation.nowUs;
    if (!this.isCut) this.entry.notePackets(this.link.backlogUs);
    return delayUs;
  }

  /** Asked for each retransmission, which counts as a packet too. */
  dropsPacket(): boolean {
    const isDropped = this.link.dropsPacket();
    if (!isDropped) this.entry.notePackets();
    return isDropped;
  }

  get isLossy(): boolean {
    return this.link.isLossy;
  }

  get isNarrow(): boolean {
    return this.link.isNarrow;
  }

  get latencyUs(): number {
    return this.link.latencyUs;
  }

  get backlogUs(): number {
    return this.link.backlogUs;
  }

  subscribe(listener: LinkListener): void {
    this.link.subscribe(listener);
  }

  unsubscribe(listener: LinkListener): void {
    this.link.unsubscribe(listener);
  }

  serialisationUs(bytes: number): number {
    return this.link.serialisationUs(bytes);
  }

  giveBack(bytes: number): void {
    this.link.giveBack(bytes);
  }

  noteWait(fromUs: number): void {
    this.link.noteWait(fromUs);
  }

  noteCongestion(fromUs: number): void {
    this.link.noteCongestion(fromUs);
  }
}
