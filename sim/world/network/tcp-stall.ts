/** How the sender of a TCP stream notices that its packets get no answer, and retransmits them (NET-6, NET-8). */
import { Priority, type EventHandle } from '../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { PacketPath } from './network.ts';
import { computeTimeoutUs, GIVE_UP_AFTER_US, losesPacket, RETRANSMISSION_MAX_US } from './retransmission.ts';
import type { StreamEnd } from './tcp-owner.ts';
import type { TcpStack } from './tcp-stack.ts';

interface StallingStream {
  readonly source: StreamEnd;
  readonly target: StreamEnd;
  readonly dataLink: PacketPath;
  readonly ackLink: PacketPath;
  readonly roundTripUs: number;
  /** See `TcpOptions`. Infinity if the sender has none. */
  readonly userTimeoutUs: number;
  cancelArrivals(): void;
  sendAnew(): void;
  /** The step of `chaos` that has cut one of its links; `NO_RECORD` if there is none. */
  readonly cutBy: RecordNumber;
}

export class TcpStall {
  isActive = false;
  /** The beginning of the latest stall, and the step of `chaos` that had cut a link at that time. */
  sinceUs = 0;
  because = NO_RECORD;
  private backoffUs = 0;
  /** When the sender's user timeout expires. Infinity until it has retransmitted in vain. */
  private giveUpAtUs = Infinity;
  /**
   * True if the link is cut and no packet has been sent since. If the cut ends before a packet is sent, the connection
   * goes on as if there had been no cut.
   */
  isUntried = false;
  private lossSuspicion: EventHandle = 0;
  /** True if the suspected loss concerns a packet that was really sent, not the next heartbeat or tick. */
  private suspicionIsFirm = false;
  private retransmission: EventHandle = 0;

  constructor(
    private readonly stack: TcpStack,
    private readonly stream: StallingStream,
  ) {}

  private get timeoutUs(): number {
    return computeTimeoutUs(this.stream.roundTripUs);
  }

  get suspectsLoss(): boolean {
    return this.lossSuspicion !== 0;
  }

  /** Stalls the stream. The first packet without an answer leaves after `silenceUs`. */
  begin(silenceUs = 0): void {
    if (this.isActive) return;
    this.note();
    this.stream.cancelArrivals();
    this.giveUpAtUs = Infinity;
    this.backoffUs = this.timeoutUs + this.stack.timeoutExcessUs;
    this.retransmitAfter(this.timeoutUs + silenceUs);
  }

  /** Notes a stall without retransmitting, which a `PacketFlow` does by itself. */
  note(): void {
    const { source, dataLink, ackLink } = this.stream;
    this.isActive = true;
    this.sinceUs = this.stack.simulation.nowUs;
    this.because = this.stream.cutBy || dataLink.because || ackLink.because;
    source.recordSilence();
  }

  /** Ends a stall in which no packet was lost. */
  revoke(): void {
    this.cancelRetransmission();
    this.isUntried = false;
    this.isActive = false;
  }

  /** Handles the first packet sent into a cut. Without it, the next heartbeat or tick would have been lost first. */
  loseFirstPacket(): void {
    this.isUntried = false;
    this.cancelRetransmission();
    this.retransmitAfter(this.timeoutUs);
  }

  /** Waits for an acknowledgement that will not come. The sender notices after a retransmission timeout. */
  awaitAnswer(): void {
    if (this.suspicionIsFirm) return;
    this.cancelSuspicion();
    this.suspicionIsFirm = true;
    this.suspectLoss(0);
  }

  suspectLoss(silenceUs: number): void {
    this.lossSuspicion = this.stack.simulation.after(this.timeoutUs + silenceUs, Priority.network, () => {
      this.lossSuspicion = 0;
      this.suspicionIsFirm = false;
      if (this.stream.ackLink.isCut) this.begin();
    });
  }

  cancelSuspicion(): void {
    this.stack.simulation.cancel(this.lossSuspicion);
    this.lossSuspicion = 0;
    this.suspicionIsFirm = false;
  }

  cancelRetransmission(): void {
    this.stack.simulation.cancel(this.retransmission);
    this.retransmission = 0;
  }

  private retransmitAfter(delayUs: number): void {
    this.retransmission = this.stack.simulation.after(delayUs, Priority.network, () => this.retransmit());
  }

  private retransmit(): void {
    const { source, target, dataLink, ackLink, userTimeoutUs } = this.stream;
    const { nowUs } = this.stack.simulation;
    this.retransmission = 0;
    this.isUntried = false;
    if (nowUs >= this.giveUpAtUs) return source.peerClosed('timeout');
    if (losesPacket(dataLink) || losesPacket(ackLink) || !target.answers) {
      if (nowUs - this.sinceUs >= GIVE_UP_AFTER_US) return source.peerClosed('timeout');
      this.backoffUs = Math.min(2 * this.backoffUs, RETRANSMISSION_MAX_US);
      this.giveUpAtUs = Math.min(this.giveUpAtUs, nowUs + userTimeoutUs);
      return this.retransmitAfter(Math.min(this.backoffUs, this.giveUpAtUs - nowUs));
    }
    if (!target.isOpen) return source.peerClosed('reset');
    this.isActive = false;
    this.stream.sendAnew();
    source.recordSilence();
  }
}
