/**
 * One direction of a TCP connection: when its segments arrive, and when the other end last heard something. While its
 * links lose packets, a `PacketFlow` decides that. `tcp.ts` describes connections and what is left out.
 */
import { Priority, type EventHandle } from '../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { announceWait, MEASURED_WAIT_MIN_US } from '../records/measured-waits.ts';
import type { LinkListener, PacketPath } from './network.ts';
import { PacketFlow, type FlowOwner } from './packet-flow.ts';
import { SEND_BUFFER_BYTES, WaitingWrites, WRITE_PART_BYTES } from './send-buffer.ts';
import { APPLICATION_BUFFER_BYTES, CLIENT_SEND_BUFFER_BYTES, ReceiveBuffer } from './socket-buffer.ts';
import type { CloseReason, StreamEnd, TcpOptions } from './tcp-owner.ts';
import { NOTHING, type TcpSegment, TcpSegments } from './tcp-segments.ts';
import type { TcpStack } from './tcp-stack.ts';
import { TcpStall } from './tcp-stall.ts';

export class TcpStream implements LinkListener {
  private readonly id: number;
  /** The stream of the other direction. */
  reverse: TcpStream | undefined;
  chatterIntervalUs: number;
  readonly userTimeoutUs: number;
  private readonly pieceBytes: number;
  private readonly highWatermarkBytes: number;
  private readonly lowWatermarkBytes: number;
  private readonly keepsPacketsInFlight: boolean;
  /** Arrival of the last packet that left before the source ended abruptly. */
  private inFlightUntilUs = 0;
  private readonly segments: TcpSegments;
  /** The last of `segments`, as far as the send buffer has had no room for them. */
  private readonly waiting = new WaitingWrites<TcpSegment>();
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
  private readonly stall: TcpStall;
  private mutedSinceUs = Infinity;
  private announcedUs = -Infinity;
  bytesWaiting = 0;
  readonly receiveBuffer = new ReceiveBuffer<TcpSegment>();
  private isRoomAwaited = false;
  isFull = false;

  constructor(
    private readonly stack: TcpStack,
    readonly source: StreamEnd,
    readonly target: StreamEnd,
    readonly dataLink: PacketPath,
    readonly ackLink: PacketPath,
    options: TcpOptions,
  ) {
    this.chatterIntervalUs = options.chatterIntervalUs;
    this.userTimeoutUs = options.userTimeoutUs ?? Infinity;
    this.pieceBytes = options.pieceBytes ?? 0;
    this.highWatermarkBytes = options.highWatermarkBytes ?? Infinity;
    this.lowWatermarkBytes = options.lowWatermarkBytes ?? 0;
    this.segments = new TcpSegments(options.segmentMaxBytes ?? Infinity, stack.simulation);
    this.keepsPacketsInFlight = options.keepsPacketsInFlight ?? false;
    this.stall = new TcpStall(stack, this);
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

  /** The latest gaps between arrivals of chatter. Empty unless packets are lost: then chatter is regular. */
  get chatterGapsUs(): readonly number[] {
    return this.flow?.chatterGapsUs ?? [];
  }

  setChatterInterval(intervalUs: number): void {
    this.chatterIntervalUs = intervalUs;
    if (this.flow !== undefined) this.planChatter(this.firstSilenceUs());
  }

  get isStalled(): boolean {
    return this.stall.isActive;
  }

  /** True if a link is cut, or was cut and the next retransmission is still to come. */
  get isHeldUp(): boolean {
    return this.isStalled || this.dataLink.isCut || this.ackLink.isCut;
  }

  /** The step of `chaos` that has cut one of its links; `NO_RECORD` if there is none. */
  get cutBy(): RecordNumber {
    if (this.dataLink.isCut) return this.dataLink.because;
    return this.ackLink.isCut ? this.ackLink.because : NO_RECORD;
  }

  /** The step of `chaos` behind the present fault of this stream; `NO_RECORD` if there is none. */
  get because(): RecordNumber {
    const { dataLink, ackLink } = this;
    // A cut of either link matters more than a delay of the other.
    return (this.isStalled && this.stall.because) || this.cutBy || dataLink.because || ackLink.because;
  }

  /** Time at which the target last heard from this direction, if its owner looked now. */
  lastHeardUs(): number {
    if (this.flow !== undefined) return Math.min(this.flow.lastHeardUs(), this.mutedSinceUs);
    const nowUs = this.stack.simulation.nowUs;
    const heardUs = this.isStalled ? this.stall.sinceUs : nowUs - this.unfinishedUs(nowUs);
    return Math.min(heardUs, this.mutedSinceUs);
  }

  /** Time for which the present piece has been arriving over a narrow link. Chatter waits behind the piece. */
  private unfinishedUs(nowUs: number): number {
    const coming = this.pieceBytes > 0 ? this.segments.queue.peek() : undefined;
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
    if (this.isStalled && this.bytesWaiting > initial + APPLICATION_BUFFER_BYTES) return true;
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
      this.segments.add(payload, bytes, ending, Infinity);
      return this.flow.write(bytes);
    }
    if (this.isStalled) {
      if (this.stall.isUntried) this.stall.loseFirstPacket();
      return void this.segments.add(payload, bytes, ending, Infinity);
    }
    if (this.bytesWaiting > SEND_BUFFER_BYTES && (this.dataLink.isNarrow || !this.waiting.isEmpty))
      return this.awaitRoom(this.segments.add(payload, bytes, ending, Infinity));
    let arrivalUs = simulation.nowUs + this.dataLink.transmitUs(bytes);
    if (arrivalUs < this.lastArrivalUs) arrivalUs = this.lastArrivalUs;
    const joinsLast = this.lastArrivalUs === arrivalUs && ending === undefined;
    if (joinsLast && this.segments.extendLast(payload, bytes)) return;
    this.lastArrivalUs = arrivalUs;
    this.segments.add(payload, bytes, ending, arrivalUs);
    this.stack.scheduleArrival(this.id, this.epoch, arrivalUs);
    if (this.ackLink.isCut) this.stall.awaitAnswer();
  }

  private sendInParts(payload: object, bytes: number): void {
    let leftBytes = bytes;
    for (; leftBytes > WRITE_PART_BYTES; leftBytes -= WRITE_PART_BYTES)
      this.send(NOTHING, WRITE_PART_BYTES, undefined);
    this.send(payload, leftBytes, undefined);
  }

  private awaitRoom(segment: TcpSegment): void {
    this.waiting.add(segment, this.stack.simulation.nowUs);
    this.fillBuffer();
    if (this.ackLink.isCut) this.stall.awaitAnswer();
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

  arrive(epoch: number): void {
    if (epoch !== this.epoch) return;
    if (this.dataLink.isCut || !this.target.answers) return this.stall.begin();
    this.deliver();
  }

  private deliver(): void {
    const segment = this.segments.queue.shift();
    if (segment === undefined) return;
    if (!this.target.isOpen) return this.answerWithReset();
    if (this.stack.simulation.nowUs - segment.writtenUs >= MEASURED_WAIT_MIN_US)
      this.announceTransit(segment);
    this.bytesWaiting -= segment.bytes;
    if (!this.waiting.isEmpty) this.fillBuffer();
    const { receiveBuffer } = this;
    const fits = receiveBuffer.withheldBytes === 0 && receiveBuffer.hasRoomFor(segment);
    if (fits || this.target.owner.hasReceiveWindow !== true) return this.accept(segment);
    receiveBuffer.withhold(segment);
    // After an orderly close, the kernel sends the rest whenever the target reads it.
    if (segment.ending !== undefined) this.admitWithheld(true);
  }

  /** Announces that a segment arrived late. Of many in a row, only one a second and the last are announced. */
  private announceTransit({ writtenUs }: TcpSegment): void {
    const { simulation } = this.stack;
    if (simulation.nowUs - this.announcedUs < MEASURED_WAIT_MIN_US && !this.segments.isEmpty) return;
    this.announcedUs = simulation.nowUs;
    const [host, on] = [this.source.host.name, [this.target.host.name]];
    announceWait(simulation, writtenUs, 'done', () => ({ kind: 'transit', host, on }));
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
    this.segments.recycle(segment);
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
    if (this.isStalled) return;
    const isSpeaking = !this.segments.isEmpty;
    if (this.dataLink.isCut) {
      if (this.chatterIntervalUs === 0) return;
      this.stall.begin(isSpeaking ? 0 : this.firstSilenceUs());
      this.stall.isUntried = !isSpeaking;
    } else if (isSpeaking) this.stall.awaitAnswer();
    else if (!this.stall.suspectsLoss && this.chatterIntervalUs > 0)
      this.stall.suspectLoss(this.firstSilenceUs());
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
    if (this.isStalled || !this.segments.isEmpty) return;
    this.stall.begin(delayUs);
    this.stall.isUntried = delayUs > 0;
  }

  linkHealed(): void {
    if (this.flow !== undefined) return this.followFlow();
    if (!this.stall.isUntried || this.dataLink.isCut || this.ackLink.isCut || !this.target.isOpen) return;
    this.stall.revoke();
    if (this.isLossy) this.sendAnew();
    this.source.recordSilence();
  }

  private firstSilenceUs(): number {
    if (this.chatterIntervalUs === 0) return 0;
    // Drawn in any case, so that one client's library does not change the times of other connections.
    const drawnUs = this.stack.random.uniformUs(0, this.chatterIntervalUs);
    return this.source.owner.untilChatterUs?.() ?? drawnUs;
  }

  /** Plans the arrivals of waiting segments again, because the link has improved. */
  linkWidened(): void {
    if (this.isStalled || this.segments.isEmpty) return;
    this.cancelArrivals();
    this.sendAnew();
  }

  linkLossChanged(): void {
    if (this.flow !== undefined) return this.followFlow();
    if (this.isStalled || !this.isLossy) return;
    this.dataLink.giveBack(this.bytesWaiting - this.waiting.bytes);
    this.cancelArrivals();
    this.sendAnew();
  }

  private startFlow(): void {
    const { target, stack } = this;
    this.stall.cancelSuspicion();
    const owner: FlowOwner = {
      findReverse: () => this.reverse?.flow,
      findTargetState: () => {
        if (target.isOpen) return 'open';
        return target.answers ? 'gone' : 'unpowered';
      },
      deliver: () => this.deliver(),
      progressChanged: () => this.followFlow(),
      fail: (reason) => this.source.peerClosed(reason),
      userTimeoutUs: this.userTimeoutUs,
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
      if (!this.isStalled) this.stall.note();
      return;
    }
    if (this.isStalled) {
      this.stall.isActive = false;
      this.source.recordSilence();
    }
    if (!this.isLossy && !isCut && !isRecovering && this.target.isOpen) this.sendAnew();
  }

  cancelArrivals(): void {
    this.epoch = this.stack.nextEpoch();
  }

  sendAnew(): void {
    const { simulation } = this.stack;
    this.stopFlow();
    if (this.isLossy) this.startFlow();
    this.lastArrivalUs = simulation.nowUs;
    this.waiting.clear();
    for (const segment of this.segments.queue) {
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
    if (this.keepsPacketsInFlight && !this.isStalled && this.flow === undefined)
      for (const { payload, more, arrivesUs } of this.segments.queue) {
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
    } else if (!this.isStalled && this.bytesWaiting > 0)
      this.dataLink.giveBack(this.bytesWaiting - this.waiting.bytes);
    this.waiting.clear();
    this.segments.queue.clear();
    this.receiveBuffer.dropWithheld();
    this.bytesWaiting = 0;
    this.cancelArrivals();
  }

  release(): void {
    this.discard();
    this.stopFlow();
    this.stall.cancelSuspicion();
    this.stall.cancelRetransmission();
    this.dataLink.unsubscribe(this);
    this.ackLink.unsubscribe(this);
    this.stack.remove(this.id);
  }
}
