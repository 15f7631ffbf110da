/**
 * One direction of a TCP connection: segments that have not arrived, their retransmissions, and the time at which the
 * other end last heard something. While its links lose packets, a `PacketFlow` decides when segments arrive. `tcp.ts`
 * describes connections and what is left out.
 */
import { appendTo } from '../../kernel/append-to.ts';
import { RingQueue } from '../../kernel/ring-queue.ts';
import { Priority, type EventHandle } from '../../kernel/simulation.ts';
import type { HeartbeatRhythm } from './heartbeat-rhythm.ts';
import type { LinkListener, PacketPath } from './network.ts';
import { PacketFlow, type FlowOwner } from './packet-flow.ts';
import { computeTimeoutUs, GIVE_UP_AFTER_US, losesPacket, RETRANSMISSION_MAX_US } from './retransmission.ts';
import { SEND_BUFFER_BYTES, WaitingWrites, WRITE_PART_BYTES } from './send-buffer.ts';
import { APPLICATION_BUFFER_BYTES, CLIENT_SEND_BUFFER_BYTES, ReceiveBuffer } from './socket-buffer.ts';
import type { TcpStack } from './tcp-stack.ts';

/** Reason for the end of a connection, as the other end sees it. */
export type CloseReason = 'fin' | 'reset' | 'timeout';

export interface TcpOwner {
  receive(payload: object): void;
  closed(reason: CloseReason): void;
  /** Called when an end that was full has fewer than `lowWatermarkBytes` waiting. */
  drained?(): void;
  /** Called when an end whose owner `awaitsRoom` takes data again. */
  roomMade?(): void;
  /**
   * True: while the owner does not read, it only gets what fits its receive buffer. Absent: it gets everything, as a
   * broker must, which records each publish that it never reads.
   */
  readonly hasReceiveWindow?: boolean;
  /** Called when a fault silences the connection, with the record of the wait. Only for citing settings. */
  silenced?(wait: number): void;
  /** Time until the owner's next heartbeat. Undefined: any time within `chatterIntervalUs`. */
  untilChatterUs?(): number | undefined;
  /** Absent: `erlang`. */
  readonly heartbeatRhythm?: HeartbeatRhythm;
}

interface TcpSegment {
  payload: object;
  /** More payloads that were written at the same instant. */
  more: object[] | undefined;
  bytes: number;
  ending: CloseReason | undefined;
  /** Planned time of arrival; Infinity while the connection is stalled or loses packets, or has no room for it. */
  arrivesUs: number;
}

export interface TcpOptions {
  /**
   * Longest silence of an end whose owner works (heartbeats, ticks); 0 if it may be silent for ever. Such chatter is
   * only sent over links that lose packets. Elsewhere it just makes both ends notice a stall without other traffic.
   */
  readonly chatterIntervalUs: number;
  /** Size of the pieces in which the owner reads: only complete pieces are noticed. Absent: every byte is noticed. */
  readonly pieceBytes?: number;
  /**
   * Number of bytes at which an end is full. Counts bytes that have not arrived and bytes that a blocked owner has not
   * read. The end stays full until fewer than `lowWatermarkBytes` are left. Absent: the end is never full.
   */
  readonly highWatermarkBytes?: number;
  readonly lowWatermarkBytes?: number;
  /** Payloads of one instant share a segment up to this size, so that a reader can stop in a burst. */
  readonly segmentMaxBytes?: number;
  /**
   * True: packets that have left a host still arrive after its end is reset or loses power (NET-9). Absent: they are
   * dropped, for owners that count all of `bytesWaiting` as lost at that moment.
   */
  readonly keepsPacketsInFlight?: boolean;
}

/** Payload of a segment object that waits to be used again, and of each part of a large write but the last. */
const NOTHING = {};

/** One end of the connection, as its two directions see it. */
export interface StreamEnd {
  readonly host: { readonly powered: boolean };
  readonly isOpen: boolean;
  readonly owner: TcpOwner;
  /** Called when the stream from this end stalls or goes on. */
  recordSilence(): void;
  /**
   * Ends the connection. `reset`: also if a packet was answered by a reset, because the other end does not know the
   * connection. `timeout`: the kernel has stopped retransmitting.
   */
  peerClosed(reason: CloseReason): void;
}

export class TcpStream implements LinkListener {
  private readonly id: number;
  /** The stream of the other direction. */
  reverse: TcpStream | undefined;
  chatterIntervalUs: number;
  private readonly pieceBytes: number;
  private readonly highWatermarkBytes: number;
  private readonly lowWatermarkBytes: number;
  private readonly segmentMaxBytes: number;
  private readonly keepsPacketsInFlight: boolean;
  /** Arrival of the last packet that left before the source ended abruptly. */
  private inFlightUntilUs = 0;
  private readonly segments = new RingQueue<TcpSegment>();
  private tail: TcpSegment | undefined;
  /** The last of `segments`, as far as the send buffer has had no room for them. */
  private readonly waiting = new WaitingWrites<TcpSegment>();
  /** The object of the last arrived segment, which is used again: most connections have one segment on its way. */
  private spare: TcpSegment | undefined;
  /** Planned arrival of the last segment. */
  private lastArrivalUs = 0;
  /** Carries the segments from the time that a link loses packets until the sender has recovered from the last loss. */
  private flow: PacketFlow | undefined;
  private nextChatter: EventHandle = 0;
  /**
   * Number of the present plan of arrivals. Gets a new value when the plan changes, as in a stall. Arrivals of an
   * earlier epoch are ignored.
   */
  private epoch: number;
  private stalled = false;
  /** The beginning of the latest stall, and the step of `chaos` that had cut a link at that time. */
  private readonly latestStall = { sinceUs: 0, because: 0 };
  private mutedSinceUs = Infinity;
  private backoffUs = 0;
  /**
   * True if the link is cut and no packet has been sent since. If the cut ends before a packet is sent, the connection
   * goes on as if there had been no cut.
   */
  private untried = false;
  private lossSuspicion: EventHandle = 0;
  /** True if the suspected loss concerns a packet that was really sent, not the next heartbeat or tick. */
  private suspicionIsFirm = false;
  private retransmission: EventHandle = 0;
  bytesWaiting = 0;
  readonly receiveBuffer = new ReceiveBuffer<TcpSegment>();
  private isRoomAwaited = false;
  isFull = false;

  constructor(
    private readonly stack: TcpStack,
    private readonly source: StreamEnd,
    private readonly target: StreamEnd,
    private readonly dataLink: PacketPath,
    private readonly ackLink: PacketPath,
    options: TcpOptions,
  ) {
    this.chatterIntervalUs = options.chatterIntervalUs;
    this.pieceBytes = options.pieceBytes ?? 0;
    this.highWatermarkBytes = options.highWatermarkBytes ?? Infinity;
    this.lowWatermarkBytes = options.lowWatermarkBytes ?? 0;
    this.segmentMaxBytes = options.segmentMaxBytes ?? Infinity;
    this.keepsPacketsInFlight = options.keepsPacketsInFlight ?? false;
    this.id = stack.add(this);
    this.epoch = stack.nextEpoch();
    dataLink.subscribe(this);
    ackLink.subscribe(this);
    if (this.isLossy) this.startFlow();
  }

  private get isLossy(): boolean {
    return this.dataLink.isLossy || this.ackLink.isLossy;
  }

  get roundTripUs(): number {
    return this.dataLink.latencyUs + this.ackLink.latencyUs;
  }

  private get timeoutUs(): number {
    return computeTimeoutUs(this.roundTripUs);
  }

  /** The latest gaps between arrivals of chatter. Empty unless packets are lost: then chatter is regular. */
  get chatterGapsUs(): readonly number[] {
    return this.flow?.chatterGapsUs ?? [];
  }

  setChatterInterval(intervalUs: number): void {
    this.chatterIntervalUs = intervalUs;
    if (this.flow !== undefined) this.planChatter(this.firstSilenceUs());
  }

  get isStalled(): boolean {
    return this.stalled;
  }

  /** True if a link is cut, or was cut and the next retransmission is still to come. */
  get isHeldUp(): boolean {
    return this.stalled || this.dataLink.isCut || this.ackLink.isCut;
  }

  /** The step of `chaos` that has cut one of its links; 0: none. */
  get cutBy(): number {
    if (this.dataLink.isCut) return this.dataLink.because;
    return this.ackLink.isCut ? this.ackLink.because : 0;
  }

  /** The step of `chaos` behind the present fault of this stream; 0: none. */
  get because(): number {
    return (this.stalled && this.latestStall.because) || this.dataLink.because || this.ackLink.because;
  }

  /** Time at which the target last heard from this direction, if its owner looked now. */
  lastHeardUs(): number {
    if (this.flow !== undefined) return Math.min(this.flow.lastHeardUs(), this.mutedSinceUs);
    const nowUs = this.stack.simulation.nowUs;
    const heardUs = this.stalled ? this.latestStall.sinceUs : nowUs - this.unfinishedUs(nowUs);
    return Math.min(heardUs, this.mutedSinceUs);
  }

  /** Time for which the present piece has been arriving over a narrow link. Chatter waits behind the piece. */
  private unfinishedUs(nowUs: number): number {
    const coming = this.pieceBytes > 0 ? this.segments.peek() : undefined;
    if (coming === undefined) return 0;
    const sinceUs = nowUs - (coming.arrivesUs - this.dataLink.serialisationUs(coming.bytes));
    return sinceUs > 0 ? sinceUs % this.dataLink.serialisationUs(this.pieceBytes) : 0;
  }

  /** Notes that the owner of the source is frozen, or runs again. Its kernel goes on, but the owner writes nothing. */
  mute(muted: boolean, sinceUs: number = this.stack.simulation.nowUs): void {
    // A machine that loses power while it is frozen has been silent since the freeze.
    this.mutedSinceUs = muted ? Math.min(this.mutedSinceUs, sinceUs) : Infinity;
  }

  /** Notes that the owner of the target stops reading, or reads again. */
  holdBack(held: boolean): void {
    const { receiveBuffer } = this;
    receiveBuffer.isRead = !held;
    if (held) return;
    this.noteRead(Infinity);
    if (receiveBuffer.withheldBytes > 0)
      this.stack.simulation.after(this.roundTripUs, Priority.network, () => this.admitWithheld(false));
  }

  noteRead(bytes: number): void {
    this.receiveBuffer.unreadBytes = Math.max(0, this.receiveBuffer.unreadBytes - bytes);
    this.reportRoom();
  }

  /** All that was written and not read. */
  private get outstandingBytes(): number {
    return this.bytesWaiting + this.receiveBuffer.unreadBytes + this.receiveBuffer.withheldBytes;
  }

  /** True if the send buffer holds more than packets in flight. */
  get hasUnsentData(): boolean {
    if (this.receiveBuffer.withheldBytes > 0) return true;
    if (this.bytesWaiting === 0) return false;
    const isBeyondWindow = this.bytesWaiting > this.receiveBuffer.capacityBytes;
    return this.isHeldUp || (isBeyondWindow && (this.dataLink.isNarrow || this.isLossy));
  }

  private get isBackedUp(): boolean {
    const { initial, grown } = CLIENT_SEND_BUFFER_BYTES;
    if (this.stalled && this.bytesWaiting > initial + APPLICATION_BUFFER_BYTES) return true;
    return this.bytesWaiting + this.receiveBuffer.excessBytes > grown + APPLICATION_BUFFER_BYTES;
  }

  awaitsRoom(): boolean {
    return (this.isRoomAwaited = this.isBackedUp);
  }

  private reportRoom(): void {
    if (this.isFull && this.outstandingBytes < this.lowWatermarkBytes) {
      this.isFull = false;
      this.source.owner.drained?.();
    }
    if (this.isRoomAwaited && !this.awaitsRoom()) this.source.owner.roomMade?.();
  }

  send(payload: object, bytes: number, ending: CloseReason | undefined): void {
    if (bytes > SEND_BUFFER_BYTES && this.dataLink.isNarrow) return this.sendInParts(payload, bytes);
    this.bytesWaiting += bytes;
    if (this.outstandingBytes >= this.highWatermarkBytes) this.isFull = true;
    const { simulation } = this.stack;
    if (this.flow !== undefined) {
      this.append(this.segment(payload, bytes, ending, Infinity));
      return this.flow.write(bytes);
    }
    if (this.stalled) {
      if (this.untried) this.loseFirstPacket();
      return this.append(this.segment(payload, bytes, ending, Infinity));
    }
    if (this.bytesWaiting > SEND_BUFFER_BYTES && (this.dataLink.isNarrow || !this.waiting.isEmpty))
      return this.awaitRoom(this.segment(payload, bytes, ending, Infinity));
    let arrivalUs = simulation.nowUs + this.dataLink.transmitUs(bytes);
    if (arrivalUs < this.lastArrivalUs) arrivalUs = this.lastArrivalUs;
    const tail = this.tail;
    if (
      tail !== undefined &&
      this.lastArrivalUs === arrivalUs &&
      tail.bytes < this.segmentMaxBytes &&
      ending === undefined &&
      tail.ending === undefined
    ) {
      tail.more = appendTo(tail.more, payload);
      tail.bytes += bytes;
      return;
    }
    this.lastArrivalUs = arrivalUs;
    this.append(this.segment(payload, bytes, ending, arrivalUs));
    this.stack.scheduleArrival(this.id, this.epoch, arrivalUs);
    if (this.ackLink.isCut) this.awaitAnswer();
  }

  private sendInParts(payload: object, bytes: number): void {
    let leftBytes = bytes;
    for (; leftBytes > WRITE_PART_BYTES; leftBytes -= WRITE_PART_BYTES)
      this.send(NOTHING, WRITE_PART_BYTES, undefined);
    this.send(payload, leftBytes, undefined);
  }

  private awaitRoom(segment: TcpSegment): void {
    this.append(segment);
    this.waiting.add(segment, this.stack.simulation.nowUs);
    this.fillBuffer();
    if (this.ackLink.isCut) this.awaitAnswer();
  }

  /** Plans the arrivals of waiting segments. Without a bandwidth limit they hold up nobody, so all leave at once. */
  private fillBuffer(): void {
    const { dataLink, stack, waiting } = this;
    const capacityBytes = dataLink.isNarrow ? SEND_BUFFER_BYTES : Infinity;
    for (;;) {
      const write = waiting.takeIfRoom(this.bytesWaiting, capacityBytes);
      if (write === undefined) return;
      const dueUs = stack.simulation.nowUs + dataLink.transmitUs(write.segment.bytes);
      dataLink.noteWait(write.writtenUs);
      this.lastArrivalUs = Math.max(this.lastArrivalUs, dueUs);
      write.segment.arrivesUs = this.lastArrivalUs;
      stack.scheduleArrival(this.id, this.epoch, this.lastArrivalUs);
    }
  }

  private segment(
    payload: object,
    bytes: number,
    ending: CloseReason | undefined,
    arrivesUs: number,
  ): TcpSegment {
    const { spare } = this;
    if (spare === undefined) return { payload, more: undefined, bytes, ending, arrivesUs };
    this.spare = undefined;
    spare.payload = payload;
    spare.bytes = bytes;
    spare.ending = ending;
    spare.arrivesUs = arrivesUs;
    return spare;
  }

  private append(segment: TcpSegment): void {
    this.segments.push(segment);
    this.tail = segment;
  }

  arrive(epoch: number): void {
    if (epoch !== this.epoch) return;
    if (this.dataLink.isCut || !this.target.host.powered) return this.stall(this.timeoutUs);
    this.deliver();
  }

  private deliver(): void {
    const segment = this.segments.shift();
    if (segment === undefined) return;
    if (this.segments.length === 0) this.tail = undefined;
    if (!this.target.isOpen) return this.answerWithReset();
    this.bytesWaiting -= segment.bytes;
    if (!this.waiting.isEmpty) this.fillBuffer();
    const { receiveBuffer } = this;
    const fits = receiveBuffer.withheldBytes === 0 && receiveBuffer.hasRoomFor(segment);
    if (fits || this.target.owner.hasReceiveWindow !== true) return this.accept(segment);
    receiveBuffer.withhold(segment);
    // After an orderly close, the kernel sends the rest whenever the target reads it.
    if (segment.ending !== undefined) this.admitWithheld(true);
  }

  private admitWithheld(ignoresRoom: boolean): void {
    while (this.target.isOpen) {
      const segment = this.receiveBuffer.admit(ignoresRoom);
      if (segment === undefined) return;
      this.accept(segment);
    }
  }

  private accept(segment: TcpSegment): void {
    this.receiveBuffer.accept(segment.bytes, this.stack.simulation.nowUs);
    if (this.isFull || this.isRoomAwaited) this.reportRoom();
    const { payload, more, ending } = segment;
    segment.payload = NOTHING;
    segment.more = undefined;
    this.spare = segment;
    if (ending !== undefined) return this.target.peerClosed(ending);
    this.handOver(payload, more);
  }

  private handOver(payload: object, more: readonly object[] | undefined): void {
    if (payload !== NOTHING) this.target.owner.receive(payload);
    if (more === undefined) return;
    for (let i = 0; i < more.length && this.target.isOpen; i += 1) this.target.owner.receive(more[i]!);
  }

  /** The reset cannot overtake what the target had sent before it ended. */
  private answerWithReset(): void {
    const { simulation } = this.stack;
    const delayUs = this.reverse!.inFlightUntilUs - simulation.nowUs;
    if (delayUs > 0) simulation.after(delayUs, Priority.network, () => this.source.peerClosed('reset'));
    else this.source.peerClosed('reset');
  }

  /**
   * Handles a cut of either direction. The sender notices the cut by the first packet without an answer: one that is on
   * its way, or the next chatter.
   */
  linkCut(): void {
    if (this.flow !== undefined) return this.followFlow();
    if (this.stalled) return;
    const isSpeaking = this.segments.length > 0;
    if (this.dataLink.isCut) {
      if (this.chatterIntervalUs === 0) return;
      this.stall(this.timeoutUs + (isSpeaking ? 0 : this.firstSilenceUs()));
      this.untried = !isSpeaking;
    } else if (isSpeaking) this.awaitAnswer();
    else if (this.lossSuspicion === 0 && this.chatterIntervalUs > 0)
      this.suspectLossAfter(this.timeoutUs + this.firstSilenceUs());
  }

  /**
   * The target's machine has lost power. The next chatter gets no answer, and is repeated until the machine runs again.
   * Then the machine knows nothing of the connection, and answers with a reset.
   */
  targetVanished(): void {
    if (this.chatterIntervalUs > 0 && this.mutedSinceUs === Infinity)
      this.sendToVanishedPeer(this.firstSilenceUs());
  }

  /** The owner says something after `delayUs` that a machine without memory of the connection will hear. */
  sendToVanishedPeer(delayUs: number): void {
    if (this.flow !== undefined) return delayUs === 0 ? this.flow.writeChatter() : undefined;
    if (this.stalled || this.segments.length > 0) return;
    this.stall(this.timeoutUs + delayUs);
    this.untried = delayUs > 0;
  }

  linkHealed(): void {
    if (this.flow !== undefined) return this.followFlow();
    if (!this.untried || this.dataLink.isCut || this.ackLink.isCut || !this.target.isOpen) return;
    this.stack.simulation.cancel(this.retransmission);
    this.retransmission = 0;
    this.untried = false;
    this.stalled = false;
    if (this.isLossy) this.sendAnew();
    this.source.recordSilence();
  }

  /** Handles the first packet sent into a cut. Without it, the next heartbeat or tick would have been lost first. */
  private loseFirstPacket(): void {
    const { simulation } = this.stack;
    this.untried = false;
    simulation.cancel(this.retransmission);
    this.retransmission = simulation.after(this.timeoutUs, Priority.network, () => this.retransmit());
  }

  /** Waits for an acknowledgement that will not come. The sender notices after a retransmission timeout. */
  private awaitAnswer(): void {
    if (this.suspicionIsFirm) return;
    if (this.lossSuspicion !== 0) this.stack.simulation.cancel(this.lossSuspicion);
    this.suspicionIsFirm = true;
    this.suspectLossAfter(this.timeoutUs);
  }

  private suspectLossAfter(delayUs: number): void {
    this.lossSuspicion = this.stack.simulation.after(delayUs, Priority.network, () => {
      this.lossSuspicion = 0;
      this.suspicionIsFirm = false;
      if (this.ackLink.isCut) this.stall(this.timeoutUs);
    });
  }

  private firstSilenceUs(): number {
    if (this.chatterIntervalUs === 0) return 0;
    // Drawn in any case, so that one client's library does not change the times of other connections.
    const drawnUs = this.stack.random.uniformUs(0, this.chatterIntervalUs);
    return this.source.owner.untilChatterUs?.() ?? drawnUs;
  }

  private stall(firstRetransmissionUs: number): void {
    if (this.stalled) return;
    this.noteStall();
    this.epoch = this.stack.nextEpoch();
    this.backoffUs = this.timeoutUs + this.stack.timeoutExcessUs;
    this.retransmission = this.stack.simulation.after(firstRetransmissionUs, Priority.network, () =>
      this.retransmit(),
    );
  }

  private noteStall(): void {
    this.stalled = true;
    this.latestStall.sinceUs = this.stack.simulation.nowUs;
    this.latestStall.because = this.dataLink.because || this.ackLink.because;
    this.source.recordSilence();
  }

  private retransmit(): void {
    this.retransmission = 0;
    this.untried = false;
    const { simulation } = this.stack;
    if (losesPacket(this.dataLink) || losesPacket(this.ackLink) || !this.target.host.powered) {
      if (simulation.nowUs - this.latestStall.sinceUs >= GIVE_UP_AFTER_US)
        return this.source.peerClosed('timeout');
      this.backoffUs = Math.min(2 * this.backoffUs, RETRANSMISSION_MAX_US);
      this.retransmission = simulation.after(this.backoffUs, Priority.network, () => this.retransmit());
      return;
    }
    if (!this.target.isOpen) return this.source.peerClosed('reset');
    this.stalled = false;
    this.sendAnew();
    this.source.recordSilence();
  }

  /** Plans the arrivals of waiting segments again, because the link has improved. */
  linkWidened(): void {
    if (this.stalled || this.segments.length === 0) return;
    this.epoch = this.stack.nextEpoch();
    this.sendAnew();
  }

  linkLossChanged(): void {
    if (this.flow !== undefined) return this.followFlow();
    if (this.stalled || !this.isLossy) return;
    this.dataLink.giveBack(this.bytesWaiting - this.waiting.bytes);
    this.epoch = this.stack.nextEpoch();
    this.sendAnew();
  }

  private startFlow(): void {
    const { target, stack } = this;
    stack.simulation.cancel(this.lossSuspicion);
    this.lossSuspicion = 0;
    this.suspicionIsFirm = false;
    const owner: FlowOwner = {
      findReverse: () => this.reverse?.flow,
      findTargetState: () => {
        if (target.isOpen) return 'open';
        return target.host.powered ? 'gone' : 'unpowered';
      },
      deliver: () => this.deliver(),
      progressChanged: () => this.followFlow(),
      fail: (reason) => this.source.peerClosed(reason),
    };
    this.flow = new PacketFlow(stack.simulation, owner, this.dataLink, this.ackLink, this.pieceBytes);
    this.planChatter(this.firstSilenceUs());
  }

  private stopFlow(): void {
    if (this.flow === undefined) return;
    this.flow.stop();
    this.flow = undefined;
    this.stack.simulation.cancel(this.nextChatter);
  }

  private planChatter(delayUs: number): void {
    const { simulation } = this.stack;
    simulation.cancel(this.nextChatter);
    if (this.chatterIntervalUs === 0) return;
    this.nextChatter = simulation.after(delayUs, Priority.network, () => {
      if (!this.source.isOpen) return;
      if (this.mutedSinceUs === Infinity) this.flow?.writeChatter();
      this.planChatter(this.chatterIntervalUs);
    });
  }

  /** Notes whether the flow stalls, and ends it when it is no longer needed. */
  private followFlow(): void {
    const { isBackingOff, isRecovering } = this.flow!;
    const isCut = this.dataLink.isCut || this.ackLink.isCut;
    if (isBackingOff || (isCut && this.chatterIntervalUs > 0)) {
      if (!this.stalled) this.noteStall();
      return;
    }
    if (this.stalled) {
      this.stalled = false;
      this.source.recordSilence();
    }
    if (!this.isLossy && !isCut && !isRecovering && this.target.isOpen) this.sendAnew();
  }

  private sendAnew(): void {
    const { simulation } = this.stack;
    this.stopFlow();
    if (this.isLossy) this.startFlow();
    this.lastArrivalUs = simulation.nowUs;
    this.waiting.clear();
    for (const segment of this.segments) {
      if (this.flow !== undefined) {
        this.flow.write(segment.bytes);
        continue;
      }
      segment.arrivesUs = Infinity;
      this.waiting.add(segment, simulation.nowUs);
    }
    this.fillBuffer();
  }

  /** Ends the stream abruptly. Packets in flight get their one chance to arrive, since nobody repeats them. */
  abort(): void {
    const { simulation } = this.stack;
    if (this.keepsPacketsInFlight && !this.stalled && this.flow === undefined)
      for (const { payload, more, arrivesUs } of this.segments) {
        const delayUs = arrivesUs - simulation.nowUs;
        if (delayUs >= this.dataLink.latencyUs) break;
        this.inFlightUntilUs = arrivesUs;
        simulation.after(delayUs, Priority.network, () => {
          // After a gap, the target's kernel passes nothing on.
          if (this.dataLink.isCut) this.inFlightUntilUs = 0;
          if (this.inFlightUntilUs > 0 && this.target.isOpen) this.handOver(payload, more);
        });
      }
    this.discard();
  }

  /** Drops segments that have not arrived. Bytes that were still in the source's kernel no longer take up the link. */
  private discard(): void {
    if (this.flow !== undefined) {
      this.stopFlow();
      this.startFlow();
    } else if (!this.stalled && this.bytesWaiting > 0)
      this.dataLink.giveBack(this.bytesWaiting - this.waiting.bytes);
    this.waiting.clear();
    this.segments.clear();
    this.receiveBuffer.dropWithheld();
    this.tail = undefined;
    this.bytesWaiting = 0;
    this.epoch = this.stack.nextEpoch();
  }

  release(): void {
    this.discard();
    this.stopFlow();
    const { simulation } = this.stack;
    if (this.lossSuspicion !== 0) simulation.cancel(this.lossSuspicion);
    if (this.retransmission !== 0) simulation.cancel(this.retransmission);
    this.dataLink.unsubscribe(this);
    this.ackLink.unsubscribe(this);
    this.stack.remove(this.id);
  }
}
