/**
 * One direction of a TCP connection, packet by packet, for as long as its links lose packets (NET-26, NET-27). Data,
 * chatter and acknowledgements are all packets that can be lost, and the target reads nothing behind a missing one.
 *
 * The sender follows Linux. Acknowledgements are selective, and a packet counts as lost once a later one is
 * acknowledged. If none comes, the sender probes once, and then repeats one packet with exponential backoff. The
 * congestion window is Reno's, which CUBIC matches when loss keeps the window small. Delayed acknowledgements and the
 * receive window are left out.
 */
import { RingQueue } from '../../kernel/ring-queue.ts';
import { Priority, type EventHandle, type Simulation } from '../../kernel/virtual-clock.ts';
import { SATURATED_DELAY_US, type PacketPath } from './network.ts';
import { computeTimeoutUs, GIVE_UP_AFTER_US, losesPacket, RETRANSMISSION_MAX_US } from './retransmission.ts';
import { SEND_BUFFER_BYTES } from './send-buffer.ts';

/** The payload of an Ethernet frame, after the headers of IP and TCP with timestamps. */
const PACKET_BYTES = 1_448;
const CHATTER_BYTES = 60;
const INITIAL_WINDOW_PACKETS = 10;
/** Added to two round trips before a probe. */
const PROBE_SLACK_US = 2_000;
/** Packets that leave within this time travel as one event. */
const BURST_US = 1_000;
/** Gaps between arrivals of chatter that are remembered. */
export const CHATTER_GAPS_KEPT = 1_000;

/** The stream whose bytes a flow carries. */
export interface FlowOwner {
  /** The flow of the other direction, whose packets carry acknowledgements too. */
  findReverse(): PacketFlow | undefined;
  /** `gone`: the target's machine runs, but does not know the connection. */
  findTargetState(): 'open' | 'gone' | 'unpowered';
  /** The oldest write has arrived completely. */
  deliver(): void;
  /** The sender has had a timeout, or has got an acknowledgement. */
  progressChanged(): void;
  fail(reason: 'reset' | 'timeout'): void;
  /** See `TcpOptions`. Infinity if the sender has none. */
  readonly userTimeoutUs: number;
}

/** A range of the stream's bytes that first left in one packet. */
interface ByteRange {
  readonly start: number;
  readonly end: number;
  /** The number of the latest packet that carried it. */
  packet: number;
  hasArrived: boolean;
  isAcknowledged: boolean;
}

interface StreamWrite {
  readonly end: number;
  readonly isChatter: boolean;
  readonly timeUs: number;
}

interface TcpPacket {
  readonly number: number;
  readonly ranges: readonly ByteRange[];
  readonly bytes: number;
  hasArrived: boolean;
}

export class PacketFlow {
  /** The latest gaps between arrivals of chatter, in no order. */
  readonly chatterGapsUs: number[] = [];
  private chatterArrivals = 0;
  private chatterArrivedUs: number;
  private isStopped = false;
  /** True if the present delay began with a cut or a dead target, so that loss is not to blame. */
  private wasCutOff = false;

  // The sender
  private writtenBytes = 0;
  private sentBytes = 0;
  private sentPackets = 0;
  private readonly inFlight = new RingQueue<TcpPacket>();
  private readonly unacknowledged = new RingQueue<ByteRange>();
  /** Ranges that the sender knows to be lost, and has not repeated yet. */
  private lost: ByteRange[] = [];
  private windowPackets = INITIAL_WINDOW_PACKETS;
  private slowStartPackets = Infinity;
  /** The sender recovers from a loss until the bytes before this one are acknowledged. */
  private recoveryEnd = 0;
  private roundTripUs: number;
  private lastArrivalUs = 0;
  private timer: EventHandle = 0;
  private timerBeganUs = 0;
  private waitingSinceUs = 0;
  private hasProbed = false;
  /** Timeouts since the last acknowledgement. */
  private timeouts = 0;
  /** When the sender's user timeout expires. Infinity until it has had a timeout. */
  private giveUpAtUs = Infinity;

  // The receiver
  private readonly writes = new RingQueue<StreamWrite>();
  private readonly unread = new RingQueue<ByteRange>();
  /** The end of the last complete write or piece. */
  private heardBytes = 0;
  private heardUs: number;
  private latestPacket = 0;

  /** `pieceBytes`: see `TcpOptions`. */
  constructor(
    private readonly simulation: Simulation,
    private readonly owner: FlowOwner,
    private readonly dataLink: PacketPath,
    private readonly ackLink: PacketPath,
    private readonly pieceBytes: number,
  ) {
    this.roundTripUs = dataLink.latencyUs + ackLink.latencyUs;
    // Earlier chatter is still on its way.
    this.heardUs = simulation.nowUs + dataLink.latencyUs;
    this.chatterArrivedUs = this.heardUs;
  }

  /** True from the second timeout in a row. A single one is a hiccup that any loss causes. */
  get isBackingOff(): boolean {
    return this.timeouts > 1;
  }

  /** True while the sender has not made up for a loss. */
  get isRecovering(): boolean {
    return (this.unacknowledged.peek()?.start ?? Infinity) < this.recoveryEnd;
  }

  /** Time at which the target last read something, or now if it has read everything. */
  lastHeardUs(): number {
    const { nowUs } = this.simulation;
    return this.writes.length === 0 ? nowUs : Math.min(this.heardUs, nowUs);
  }

  write(bytes: number): void {
    this.append(Math.max(1, bytes), false);
  }

  writeChatter(): void {
    this.append(CHATTER_BYTES, true);
  }

  /** Ends the flow, and frees the link of its packets. */
  stop(): void {
    this.noteDelay();
    this.isStopped = true;
    this.simulation.cancel(this.timer);
    while (this.inFlight.length > 0) {
      const { number, bytes } = this.inFlight.shift()!;
      if (number > this.latestPacket) this.dataLink.giveBack(bytes);
    }
  }

  /** Only for explanations. */
  private noteDelay(): void {
    const { dataLink, ackLink, simulation } = this;
    const writtenUs = this.writes.peek()?.timeUs ?? Infinity;
    const isLate = simulation.nowUs - writtenUs > dataLink.latencyUs + SATURATED_DELAY_US;
    const isCutOff = dataLink.isCut || ackLink.isCut || this.owner.findTargetState() === 'unpowered';
    this.wasCutOff = isCutOff || (this.wasCutOff && (isLate || this.timeouts > 0));
    if (isLate && !this.wasCutOff) (dataLink.isLossy ? dataLink : ackLink).noteCongestion(writtenUs);
  }

  // --- sending ---------------------------------------------------------------------------------------------

  private append(bytes: number, isChatter: boolean): void {
    this.writtenBytes += bytes;
    this.writes.push({ end: this.writtenBytes, isChatter, timeUs: this.simulation.nowUs });
    if (this.inFlight.length === 0) this.timerBeganUs = this.waitingSinceUs = this.simulation.nowUs;
    if (this.fillWindow()) this.startTimer();
  }

  /** Sends what the window allows, repeats first. Returns false if that is nothing. */
  private fillWindow(): boolean {
    const before = this.sentPackets;
    let burst: TcpPacket[] = [];
    let bytes = 0;
    const bufferPackets = this.dataLink.isNarrow ? SEND_BUFFER_BYTES / PACKET_BYTES : Infinity;
    while (this.inFlight.length + 1 <= Math.min(this.windowPackets, bufferPackets)) {
      const ranges = this.lost.length > 0 ? this.takeLost() : this.takeUnsent();
      if (ranges.length === 0) break;
      const packet = this.pack(ranges);
      burst.push(packet);
      bytes += packet.bytes;
      if (this.dataLink.serialisationUs(bytes) < BURST_US) continue;
      this.transmit(burst);
      burst = [];
      bytes = 0;
    }
    if (burst.length > 0) this.transmit(burst);
    return this.sentPackets > before;
  }

  /** Small ranges are repeated together. */
  private takeLost(): readonly ByteRange[] {
    let bytes = 0;
    const count = this.lost.findIndex(({ start, end }) => (bytes += end - start) > PACKET_BYTES);
    return this.lost.splice(0, count < 0 ? this.lost.length : count);
  }

  private takeUnsent(): readonly ByteRange[] {
    const start = this.sentBytes;
    if (start === this.writtenBytes) return [];
    this.sentBytes = Math.min(start + PACKET_BYTES, this.writtenBytes);
    const range = { start, end: this.sentBytes, packet: 0, hasArrived: false, isAcknowledged: false };
    this.unacknowledged.push(range);
    this.unread.push(range);
    return [range];
  }

  private pack(ranges: readonly ByteRange[]): TcpPacket {
    const number = ++this.sentPackets;
    let bytes = 0;
    for (const range of ranges) {
      range.packet = number;
      bytes += range.end - range.start;
    }
    const packet = { number, ranges, bytes, hasArrived: false };
    this.inFlight.push(packet);
    return packet;
  }

  private transmit(burst: readonly TcpPacket[]): void {
    const { simulation } = this;
    const bytes = burst.reduce((sum, packet) => sum + packet.bytes, 0);
    this.lastArrivalUs = Math.max(this.lastArrivalUs, simulation.nowUs + this.dataLink.transmitUs(bytes));
    const delayUs = this.lastArrivalUs - simulation.nowUs;
    this.roundTripUs = delayUs + this.ackLink.latencyUs + this.ackLink.backlogUs;
    const reverse = this.owner.findReverse();
    const acknowledged = reverse?.latestPacket ?? 0;
    simulation.after(delayUs, Priority.network, () => {
      if (this.receive(burst)) reverse?.acknowledge(acknowledged);
    });
  }

  /** Handles an acknowledgement, which tells the fate of all packets up to this one. */
  private acknowledge(number: number): void {
    const { inFlight, unacknowledged } = this;
    if (this.isStopped || (inFlight.peek()?.number ?? Infinity) > number) return;
    const isWindowUsed = 2 * inFlight.length > this.windowPackets;
    let arrived = 0;
    while ((inFlight.peek()?.number ?? Infinity) <= number) {
      const packet = inFlight.shift()!;
      if (packet.hasArrived) arrived += 1;
      for (const range of packet.ranges) {
        if (packet.hasArrived) range.isAcknowledged = true;
        else if (range.packet === packet.number) this.lost.push(range);
      }
    }
    if (this.lost.length > 0)
      this.lost = this.lost.filter((range) => !range.isAcknowledged).toSorted((a, b) => a.start - b.start);
    while (unacknowledged.peek()?.isAcknowledged === true) unacknowledged.shift();
    // Needless repeats may still be on their way, but nothing waits for them.
    if (unacknowledged.length === 0) inFlight.clear();
    if (this.lost.length > 0 && !this.isRecovering) this.windowPackets = this.beginRecovery();
    else if (isWindowUsed) this.widenWindow(arrived);
    this.timeouts = 0;
    this.giveUpAtUs = Infinity;
    this.hasProbed = false;
    this.timerBeganUs = this.waitingSinceUs = this.simulation.nowUs;
    this.fillWindow();
    this.startTimer();
    this.owner.progressChanged();
  }

  /** Returns half of the window, at which slow start ends from now on. */
  private beginRecovery(): number {
    this.recoveryEnd = this.sentBytes;
    this.slowStartPackets = Math.max(2, this.windowPackets / 2);
    return this.slowStartPackets;
  }

  private widenWindow(arrivedPackets: number): void {
    if (this.windowPackets < this.slowStartPackets)
      this.windowPackets = Math.min(this.windowPackets + arrivedPackets, this.slowStartPackets);
    else if (!this.isRecovering) this.windowPackets += arrivedPackets / this.windowPackets;
  }

  private startTimer(): void {
    const { simulation } = this;
    simulation.cancel(this.timer);
    this.timer = 0;
    if (this.inFlight.length === 0) return;
    const timeoutUs = Math.min(
      computeTimeoutUs(this.roundTripUs) * (1 << this.timeouts),
      RETRANSMISSION_MAX_US,
    );
    let waitUs = Math.max(0, Math.min(this.timerBeganUs + timeoutUs, this.giveUpAtUs) - simulation.nowUs);
    const mayProbe = !this.hasProbed && !this.isRecovering;
    // The acknowledgement of a single packet may be delayed, so its probe waits as long as a timeout.
    if (mayProbe && this.inFlight.length > 1)
      waitUs = Math.min(waitUs, 2 * this.roundTripUs + PROBE_SLACK_US);
    this.timer = simulation.after(waitUs, Priority.network, () => (mayProbe ? this.probe() : this.timeOut()));
  }

  /** Sends one packet beyond the window, so that its acknowledgement reveals what is missing. */
  private probe(): void {
    this.hasProbed = true;
    const unsent = this.takeUnsent();
    this.sendAndWait(unsent.length > 0 ? unsent : this.takeOldest());
  }

  private timeOut(): void {
    const { nowUs } = this.simulation;
    if (nowUs >= this.giveUpAtUs || nowUs - this.waitingSinceUs >= GIVE_UP_AFTER_US)
      return this.owner.fail('timeout');
    this.giveUpAtUs = Math.min(this.giveUpAtUs, nowUs + this.owner.userTimeoutUs);
    if (!this.isRecovering) this.beginRecovery();
    this.recoveryEnd = this.sentBytes;
    this.windowPackets = 1;
    this.timeouts += 1;
    this.sendAndWait(this.takeOldest());
    this.owner.progressChanged();
  }

  /** The first range without an acknowledgement. It may have arrived, and then tells the target nothing new. */
  private takeOldest(): readonly ByteRange[] {
    const oldest = this.unacknowledged.peek()!;
    return this.lost[0] === oldest ? this.takeLost() : [oldest];
  }

  private sendAndWait(ranges: readonly ByteRange[]): void {
    this.transmit([this.pack(ranges)]);
    this.timerBeganUs = this.simulation.nowUs;
    this.startTimer();
  }

  // --- receiving -------------------------------------------------------------------------------------------

  /** Handles a burst at the end of the link. Returns true if the connection got any of its packets. */
  private receive(burst: readonly TcpPacket[]): boolean {
    const state = this.owner.findTargetState();
    if (this.isStopped) return false;
    this.noteDelay();
    if (state === 'unpowered') return false;
    const arrived = burst.filter(() => !losesPacket(this.dataLink));
    // Each packet is answered, and the last answer that gets through says all that the earlier ones do.
    const answered = arrived.findLast(() => !losesPacket(this.ackLink));
    if (answered !== undefined) {
      this.simulation.after(this.ackLink.transmitUs(0) + this.ackLink.backlogUs, Priority.network, () => {
        if (state === 'open') this.acknowledge(answered.number);
        else if (!this.isStopped) this.owner.fail('reset');
      });
    }
    if (state === 'gone' || arrived.length === 0) return false;
    for (const packet of arrived) {
      packet.hasArrived = true;
      this.latestPacket = packet.number;
      for (const range of packet.ranges) range.hasArrived = true;
    }
    this.read();
    return true;
  }

  /** Hands over everything before the first missing byte. */
  private read(): void {
    const { unread, writes, pieceBytes } = this;
    const { nowUs } = this.simulation;
    let end = 0;
    while (unread.peek()?.hasArrived === true) end = unread.shift()!.end;
    while ((writes.peek()?.end ?? Infinity) <= end) {
      const write = writes.shift()!;
      this.heardBytes = write.end;
      this.heardUs = nowUs;
      if (write.isChatter) this.noteChatter(nowUs);
      else this.owner.deliver();
      if (this.isStopped) return;
    }
    if (end - this.heardBytes < Math.max(1, pieceBytes)) return;
    this.heardBytes = pieceBytes > 0 ? end - ((end - this.heardBytes) % pieceBytes) : end;
    this.heardUs = nowUs;
  }

  private noteChatter(nowUs: number): void {
    this.chatterGapsUs[this.chatterArrivals++ % CHATTER_GAPS_KEPT] = nowUs - this.chatterArrivedUs;
    this.chatterArrivedUs = nowUs;
  }
}
