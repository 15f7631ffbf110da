/**
 * TCP as processes experience it: an ordered stream in each direction. A stream waits through a short cut and delivers
 * late (NET-7). It works again only when the sender's next retransmission succeeds (NET-8). It ends in order, by a
 * reset, or silently.
 *
 * Streams carry whole payloads; payloads written at one instant travel as one segment. Single packets and congestion
 * control are only simulated on links that lose packets (`packet-flow.ts`). Elsewhere one of their effects remains: if
 * acknowledgements are lost, a sender in retransmission sends nothing new. So a cut of one direction stalls both within
 * one retransmission timeout, and either end may be the first to give up (NET-6).
 */
import { rulesByName } from '../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { Circumstances } from '../records/circumstances.ts';
import { FirewallEntry, type TrackedConnection } from './firewall-entry.ts';
import {
  BROKER_RHYTHM,
  computeLongestSilenceUs,
  findLastHeartbeatUs,
  findNextHeartbeatUs,
  type HeartbeatSender,
} from './heartbeat-rhythm.ts';
import type { IdleLimit } from './idle-limit.ts';
import type { Link } from './network.ts';
import { CLIENT_SEND_BUFFER_BYTES } from './socket-buffer.ts';
import type { CloseReason, StreamEnd, TcpOptions, TcpOwner } from './tcp-owner.ts';
import { TcpStream } from './tcp-stream.ts';
import type { TcpStack } from './tcp-stack.ts';
import { addCause, type SilenceEnd, silenceEnded, Wait } from '../records/reasons.ts';

export type { CloseReason, TcpOptions, TcpOwner } from './tcp-owner.ts';

const { NET_30, NET_31, NET_33, NET_35 } = rulesByName;

/** Takes a new connection when the TCP handshake is complete. */
export type Acceptor = (end: TcpEnd) => void;

/**
 * A machine on the network: its power, its listening ports, and the ends of TCP connections in its kernel. Processor,
 * memory and disk are not part of it.
 */
export class NetworkHost {
  powered = true;
  /** False while no name server knows this machine. Erlang nodes then cannot call each other by name. */
  hasName = true;
  readonly ends = new Set<TcpEnd>();
  readonly circumstances: Circumstances = {
    outage: NO_RECORD,
    lostPeer: NO_RECORD,
    partition: NO_RECORD,
    forcedBoot: NO_RECORD,
    step: NO_RECORD,
    blockingHandler: NO_RECORD,
  };
  private readonly listeners = new Map<number, Acceptor>();

  constructor(readonly name: string) {}

  /** The first end that gets no answers now, by a fault of this machine, of a link or of the other machine. */
  get heldUpEnd(): TcpEnd | undefined {
    for (const end of this.ends) if (end.isHeldUp) return end;
    return undefined;
  }

  listen(port: number, acceptor: Acceptor): void {
    this.listeners.set(port, acceptor);
  }

  stopListening(port: number): void {
    this.listeners.delete(port);
  }

  /** Closes all ports, because the listening process is gone. The kernel then refuses new connections. */
  closePorts(): void {
    this.listeners.clear();
  }

  findAcceptor(port: number): Acceptor | undefined {
    return this.powered ? this.listeners.get(port) : undefined;
  }

  /** A device on the way to this machine resets all connections to it. Both ends are notified. */
  resetConnectionsTo(machine: string, because: RecordNumber): boolean {
    const ends = [...this.ends].filter((end) => end.peerHost.name === machine);
    for (const end of ends) end.resetOnTheWay(because);
    return ends.length > 0;
  }

  /** A device on the way to this machine resets the ends here, and drops their packets from then on (NET-35). */
  resetOwnEndsTo(machine: string, because: RecordNumber): boolean {
    const ends = [...this.ends].filter((end) => end.peerHost.name === machine);
    for (const end of ends) end.resetAlone(because);
    return ends.length > 0;
  }

  /** Cuts the power. Peers are not notified, and all state of the kernel is lost (NET-9). */
  powerOff(): void {
    this.powered = false;
    this.listeners.clear();
    for (const end of this.ends) end.vanish();
    this.ends.clear();
  }

  powerOn(): void {
    this.powered = true;
  }
}

/** One end of a connection, held by its owner. */
export class TcpEnd implements StreamEnd {
  private state: 'open' | 'closed' | 'vanished' = 'open';
  private outgoing!: TcpStream;
  private peer!: TcpEnd;
  private released = false;
  private isMuted = false;
  private isUnread = false;
  private isCutOff = false;
  /** True if the owner reports each heartbeat, because nobody can foresee whether the owner sends them. */
  tellsHeartbeats = false;
  private toldHeartbeatUs = 0;
  private heartbeatsStartedUs: number;
  /** Set by a proxy that owns this end. */
  idleLimit: IdleLimit | null = null;
  /** True if the owner has only shut down its writing, so that its host answers later data without a reset. */
  isHalfClosed = false;
  /** False with a linger time of zero. */
  lingers = true;
  private onLeave: (() => void) | undefined;
  private ending: CloseReason | undefined;
  /** The end of the connection, with the cause that the closing side gave. */
  private readonly closing = { because: NO_RECORD };
  /** The end of a relay's other connection. The relay writes data from each of the two ends into the other. */
  private relayed: TcpEnd | undefined;
  private silence: Wait | undefined;
  /** Set by an owner that is about to close the connection because its heartbeats or ticks got no answer. */
  hasTimedOut = false;
  /** Shared by both ends. Undefined on links without an idle timeout. */
  private entry: FirewallEntry | undefined;

  private constructor(
    private readonly stack: TcpStack,
    readonly host: NetworkHost,
    public owner: TcpOwner,
  ) {
    host.ends.add(this);
    this.heartbeatsStartedUs = stack.simulation.nowUs;
  }

  /** Makes two connected ends. `links` are the directed links from the first host to the second and back. */
  static connect(
    stack: TcpStack,
    hosts: readonly [NetworkHost, NetworkHost],
    links: readonly [Link, Link],
    options: TcpOptions,
  ): [TcpEnd, TcpEnd] {
    const first = new TcpEnd(stack, hosts[0], UNOWNED);
    const second = new TcpEnd(stack, hosts[1], UNOWNED);
    first.peer = second;
    second.peer = first;
    first.entry = second.entry = FirewallEntry.create(stack.simulation, links, first);
    const [outward, homeward] = first.entry?.paths ?? links;
    first.outgoing = new TcpStream(stack, first, second, outward, homeward, options);
    second.outgoing = new TcpStream(stack, second, first, homeward, outward, {
      ...options,
      userTimeoutUs: undefined,
    });
    first.outgoing.reverse = second.outgoing;
    second.outgoing.reverse = first.outgoing;
    return [first, second];
  }

  /** The connection as a firewall sees it, with this end first. */
  track(): TrackedConnection {
    const ends = [this, this.peer];
    return {
      findFault: () => this.because || this.peer.because,
      findLastHeartbeatUs: (direction, wroteUs) => ends[direction]!.peer.findLastHeartbeatUs(wroteUs),
      forgotten: (record, lastPacketUs) => {
        for (const { outgoing, silence } of ends) {
          if (silence?.kind === 'silence') addCause(this.stack.simulation.journal, silence.record, record);
          outgoing.mute(true, lastPacketUs);
          outgoing.linkCut();
        }
        this.stack.markRule(NET_30);
      },
    };
  }

  /** True if a firewall might forget this connection without its traffic. */
  get dependsOnTraffic(): boolean {
    return this.entry?.expiredBy === NO_RECORD && this.canBeSilentFor(this.entry.timeoutUs);
  }

  canBeSilentFor(limitUs: number): boolean {
    return limitUs < Infinity && computeLongestSilenceUs([this.sender, this.peer.sender]) >= limitUs;
  }

  /** The last heartbeat that has arrived here, if the other party has written nothing else after `wroteUs`. */
  findLastHeartbeatUs(wroteUs: number): number {
    return Math.max(this.toldHeartbeatUs, findLastHeartbeatUs(this.sender, wroteUs, this.lastHeardUs()));
  }

  /** The first heartbeat that leaves here after `fromUs`, if the owner writes nothing else after `wroteUs`. */
  findNextHeartbeatUs(wroteUs: number, fromUs: number): number {
    return findNextHeartbeatUs(this.peer.sender, wroteUs, fromUs);
  }

  private get sender(): HeartbeatSender {
    const { owner, chatterIntervalUs: intervalUs } = this.farEnd;
    return {
      rhythm: owner.heartbeatRhythm ?? BROKER_RHYTHM,
      intervalUs,
      startedUs: this.heartbeatsStartedUs,
    };
  }

  /**
   * Connects this end with the other end of a proxy. The proxy's process reads from each of its two connections and
   * writes into the other. So if nothing arrives on one, nothing leaves on the other; and if one cannot be written to,
   * the other is not read.
   */
  relay(other: TcpEnd): void {
    this.relayed = other;
    other.relayed = this;
  }

  /** Sets the `chatterIntervalUs` on which both owners have agreed, with a relay in between on both connections. */
  agreeOnChatter(intervalUs: number): void {
    this.heartbeatsStartedUs = this.peer.heartbeatsStartedUs = this.stack.simulation.nowUs;
    for (const { outgoing } of [this, this.peer]) outgoing.setChatterInterval(intervalUs);
    this.peer.relayed?.agreeOnChatter(intervalUs);
  }

  get chatterIntervalUs(): number {
    return this.outgoing.chatterIntervalUs;
  }

  get isOpen(): boolean {
    return this.state === 'open';
  }

  get answers(): boolean {
    return this.host.powered && !this.isCutOff;
  }

  /**
   * The record of the event behind the end, or the silence, of this connection: the reason given by the side that ended
   * it, an outage of the other machine, or a fault of the links. If there is none, a relay's other connection is
   * asked. Only used for journal records.
   */
  get because(): RecordNumber {
    const { relayed = this.relayed } = this.peer;
    for (const { closing, entry, outgoing, peer } of relayed === undefined ? [this] : [this, relayed]) {
      const { outage } = peer.host.circumstances;
      // A cut hides a later outage of the other machine. Records are numbered in order.
      const first = outgoing.cutBy !== NO_RECORD && outgoing.cutBy < outage ? outgoing.cutBy : outage;
      // If this host is down, a link is only blamed if it holds data up. A process that ends closes its connections
      // over a slow link just as over a healthy one.
      const needsLink =
        this.host.circumstances.outage === NO_RECORD || outgoing.isHeldUp || peer.outgoing.isHeldUp;
      const ofLink = needsLink ? outgoing.because || peer.outgoing.because : NO_RECORD;
      const ofPeer = peer.isCutOff ? peer.closing.because : NO_RECORD;
      const because = closing.because || ofPeer || first || entry?.expiredBy || ofLink;
      if (because !== NO_RECORD) return because;
    }
    return (relayed ?? this).peer.host.circumstances.blockingHandler;
  }

  /** True while the other machine is unreachable or frozen. */
  get isHeldUp(): boolean {
    return this.peer.host.circumstances.outage !== NO_RECORD || this.peer.isCutOff || this.outgoing.isHeldUp;
  }

  /** Records when a fault silences this connection and when it ends, for both ends and those behind a relay. */
  recordSilence(): void {
    for (const end of [this, this.peer, this.relayed?.peer, this.peer.relayed?.peer]) end?.updateSilence();
  }

  private updateSilence(): void {
    const silent = this.isOpen ? [this, this.peer.relayed].find((end) => end?.isSilent) : undefined;
    const because = silent === undefined ? NO_RECORD : silent.peer.closing.because || silent.because;
    if (silent === undefined || because === NO_RECORD) return this.endSilence();
    this.silence ??= new Wait(this.stack.simulation.journal, 'host', this.host.name);
    if (this.silence.kind !== null) return;
    const wait = this.silence.begin('silence', because, silent.peer.host.name);
    this.owner.silenced?.(wait);
  }

  private endSilence(): void {
    const { silence } = this;
    if (silence === undefined || silence.kind === null) return;
    // The peer's reason is used if this side has none, because a proxy closes a session before its client notices.
    const because = this.closing.because || this.peer.closing.because;
    const ending = this.describeSilenceEnd();
    this.stack.simulation.journal.announce(silenceEnded, { explains: silence.record, ending, because });
    silence.end();
  }

  private describeSilenceEnd(): SilenceEnd {
    if (this.isOpen) return this.peer.isOpen && this.peer.relayed?.isOpen !== false ? 'resumed' : 'closed';
    if (this.ending !== undefined) return this.ending === 'timeout' ? 'tcp_timeout' : 'closed';
    return this.hasTimedOut ? 'timed_out' : 'left';
  }

  private get isSilent(): boolean {
    const { peer } = this;
    return peer.state === 'vanished' || peer.isMuted || this.outgoing.isStalled || peer.outgoing.isStalled;
  }

  get isPeerHalfClosed(): boolean {
    return this.peer.isHalfClosed;
  }

  get remoteHost(): NetworkHost {
    return this.peer.host;
  }

  /** Bytes written here that have not arrived at the other end. */
  get bytesWaiting(): number {
    return this.outgoing.bytesWaiting + this.outgoing.receiveBuffer.withheldBytes;
  }

  /** All bytes that have arrived at this end. */
  get receivedBytes(): number {
    return this.peer.outgoing.receiveBuffer.acceptedBytes;
  }

  /** All bytes that have arrived at the other end, which can be that of a relay. */
  get deliveredBytes(): number {
    return this.peer.receivedBytes;
  }

  /** Calls `then` as soon as nothing can arrive here any more. Only for journal records. */
  whenEnded(then: () => void): void {
    if (this.isOpen) this.onLeave = then;
    else then();
  }

  /** The bytes that a client sees waiting for the link. Its send buffer hides some that get no answer. */
  get bytesQueued(): number {
    const { bytesWaiting, isStalled } = this.outgoing;
    return isStalled ? Math.max(0, bytesWaiting - CLIENT_SEND_BUFFER_BYTES.initial) : bytesWaiting;
  }

  /** True if a client's buffers are full. Its owner then gets `roomMade`. */
  awaitsRoom(): boolean {
    if (!this.outgoing.awaitsRoom()) return false;
    this.stack.markRule(NET_31);
    return true;
  }

  /** True if closing now would discard written data. */
  discardsOnClose(): boolean {
    if (this.lingers || !this.outgoing.hasUnsentData) return false;
    this.stack.markRule(NET_33);
    return true;
  }

  get hasUnreadData(): boolean {
    return this.peer.outgoing.receiveBuffer.unreadBytes > 0;
  }

  get receiveBufferBytes(): number {
    return this.peer.outgoing.receiveBuffer.capacityBytes;
  }

  /** The connections between this end and the other party: one, and another for each relay. */
  get hops(): number {
    return 1 + (this.peer.relayed?.hops ?? 0);
  }

  get roundTripUs(): number {
    return this.outgoing.roundTripUs;
  }

  /**
   * True if the bytes that wait here, or unread at the other end, have reached the high watermark and have not fallen
   * below the low one since.
   */
  get isFull(): boolean {
    return this.outgoing.isFull;
  }

  /** Time at which this end last received a byte, chatter of a healthy peer included. */
  lastHeardUs(): number {
    const heardUs = this.peer.outgoing.lastHeardUs();
    const { relayed } = this.peer;
    return relayed === undefined ? heardUs : Math.min(heardUs, relayed.lastHeardUs());
  }

  /** The latest gaps in the chatter that this end received over a link that loses packets. */
  get chatterGapsUs(): readonly number[] {
    return this.peer.outgoing.chatterGapsUs;
  }

  /** Notifies the connection that its owner here is frozen, or runs again. */
  mute(muted: boolean): void {
    if (this.state !== 'open') return;
    this.outgoing.mute(muted);
    this.isMuted = muted;
    this.recordSilence();
    this.holdBack();
  }

  /** Notifies the connection that its owner here stops reading, or reads again. */
  stopReading(stopped: boolean): void {
    if (this.state !== 'open') return;
    this.isUnread = stopped;
    this.holdBack();
  }

  /** Notifies the connection that its owner reads too slowly for the receive buffer to grow. */
  readSlowly(): void {
    this.peer.outgoing.receiveBuffer.canGrow = false;
  }

  /** Notifies the connection that its owner has read part of a backlog. */
  noteRead(bytes: number): void {
    if (this.state === 'open') this.peer.outgoing.noteRead(bytes);
  }

  private holdBack(): void {
    this.peer.outgoing.holdBack(this.isMuted || this.isUnread);
  }

  /** Notifies the connection that its owner has sent nothing since `timeUs`, not even chatter; null: it sends again. */
  silentSince(timeUs: number | null): void {
    if (this.state === 'open' && !this.isMuted) this.outgoing.mute(timeUs !== null, timeUs ?? 0);
  }

  /** Writes a payload. On a closed connection the payload is lost without notice, as in a socket buffer. */
  send(payload: object, bytes: number): void {
    if (this.state === 'open') this.outgoing.send(payload, bytes, undefined);
  }

  /** Closes the connection. `fin` delivers the written data first; `reset` drops it. */
  close(reason: 'fin' | 'reset', because: RecordNumber = this.because): void {
    if (this.state !== 'open') return;
    this.closing.because = because;
    if (reason === 'reset') this.outgoing.abort();
    this.outgoing.send(ENDING, 40, reason);
    this.leave('closed');
  }

  /** Turns an orderly close into a reset, which drops the data that has not arrived yet. */
  resetAfterClose(because: RecordNumber): void {
    this.closing.because = because;
    this.outgoing.abort();
    this.outgoing.send(ENDING, 40, 'reset');
  }

  /** The end that the other party holds, behind any relays. */
  get farEnd(): TcpEnd {
    return this.peer.relayed?.farEnd ?? this.peer;
  }

  get peerHost(): NetworkHost {
    return this.peer.host;
  }

  /** Ends the connection for both ends, because a device between them sent each of them a reset. */
  resetOnTheWay(because: RecordNumber): void {
    this.peer.closing.because ||= because;
    this.closing.because ||= because;
    this.outgoing.abort();
    this.peer.outgoing.abort();
    this.peer.peerClosed('reset');
    this.peerClosed('reset');
  }

  /** Ends the connection for this end alone. No packet passes any more, so the other end is not notified. */
  resetAlone(because: RecordNumber): void {
    this.stack.markRule(NET_35);
    this.isCutOff = true;
    this.ending = 'reset';
    this.vanish(because);
    this.owner.closed('reset');
  }

  /** Ends the connection without a packet, as when the machine loses power. */
  vanish(because = this.host.circumstances.outage): void {
    if (this.state !== 'open') return;
    this.closing.because = because;
    this.outgoing.abort();
    this.outgoing.mute(true);
    this.leave('vanished');
    if (this.peer.isOpen && !this.peer.tellsHeartbeats) this.peer.outgoing.targetVanished();
  }

  /** Notifies the connection that its owner has sent a heartbeat, if the owner `tellsHeartbeats`. */
  heartbeat(): void {
    if (!this.outgoing.isHeldUp) this.peer.toldHeartbeatUs = this.stack.simulation.nowUs;
    if (this.state === 'open' && this.peer.state === 'vanished') this.outgoing.sendToVanishedPeer(0);
  }

  peerClosed(reason: CloseReason): void {
    if (this.state !== 'open') return;
    this.closing.because ||= this.peer.closing.because;
    this.ending = reason;
    this.leave('closed');
    this.owner.closed(reason);
  }

  /** Notifies a new owner of this end if the connection was closed before it took over. */
  notifyOwner(): void {
    if (this.ending !== undefined) this.owner.closed(this.ending);
  }

  private leave(state: 'closed' | 'vanished'): void {
    this.state = state;
    this.host.ends.delete(this);
    this.onLeave?.();
    this.recordSilence();
    if (!this.peer.isOpen && !this.released) {
      this.released = true;
      this.peer.released = true;
      this.entry?.release();
      this.outgoing.release();
      this.peer.outgoing.release();
    }
  }
}

const ENDING = {};
const UNOWNED: TcpOwner = { receive: () => {}, closed: () => {} };
