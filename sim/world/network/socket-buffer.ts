/**
 * The kernels' buffers between a client or link and a broker (NET-31). What nobody reads first fills the receive
 * buffer, where it survives a reset, and then the send buffer of the other host, where it does not.
 */
import { RingQueue } from '../../kernel/ring-queue.ts';
import { SEND_BUFFER_BYTES } from './send-buffer.ts';

/**
 * When a broker's socket is full. Measured with a consumer stopped by SIGSTOP: 3.5 MB of messages of 100 bytes, 4 to
 * 7.6 MB of 1 kB, and 5.5 to 16 MB of 10 kB. The values are higher if the consumer had been reading before.
 */
export const CLIENT_SOCKET = {
  highWatermarkBytes: SEND_BUFFER_BYTES,
  lowWatermarkBytes: SEND_BUFFER_BYTES / 2,
  segmentMaxBytes: 65_536,
} as const;

/** An application stops writing while its own memory holds more than this for a socket. */
export const APPLICATION_BUFFER_BYTES = 131_072;
/**
 * A client's send buffer only grows while the other host acknowledges. Recorded publishers wrote about 160 messages of
 * 1 kB to a host without power, and 1,100 to a node that did not read.
 */
export const CLIENT_SEND_BUFFER_BYTES = { initial: 46_080, grown: 1_000_000 } as const;

/** The defaults of `tcp_rmem`. */
const RECEIVE_BUFFER_BYTES = { initial: 131_072, most: 6_291_456 } as const;
/** `tcp_rcv_space_adjust` makes room for twice a burst, and doubles that for a sender that speeds up. */
const ROOM_PER_BURST_BYTE = 4;

export class ReceiveBuffer<Segment extends { readonly bytes: number }> {
  capacityBytes: number = RECEIVE_BUFFER_BYTES.initial;
  isRead = true;
  /** False if the owner reads in pieces with long pauses. The kernel then does not grow the buffer. */
  canGrow = true;
  acceptedBytes = 0;
  /** What the owner was given since it stopped reading. Beyond the capacity, that is really still with the sender. */
  unreadBytes = 0;
  /** What the owner was not given for lack of room. */
  withheldBytes = 0;
  private withheld: RingQueue<Segment> | undefined;
  private burstUs = 0;
  private burstBytes = 0;

  /** The bytes that wait at the sender because this buffer is full. */
  get excessBytes(): number {
    return this.withheldBytes + Math.max(0, this.unreadBytes - this.capacityBytes);
  }

  hasRoomFor({ bytes }: Segment): boolean {
    return this.isRead || this.unreadBytes + bytes <= this.capacityBytes;
  }

  accept(bytes: number, nowUs: number): void {
    this.acceptedBytes += bytes;
    if (!this.isRead) {
      this.unreadBytes += bytes;
      return;
    }
    this.burstBytes = nowUs === this.burstUs ? this.burstBytes + bytes : bytes;
    this.burstUs = nowUs;
    const wantedBytes = this.burstBytes * ROOM_PER_BURST_BYTE;
    if (this.canGrow && wantedBytes > this.capacityBytes)
      this.capacityBytes = Math.min(wantedBytes, RECEIVE_BUFFER_BYTES.most);
  }

  withhold(segment: Segment): void {
    (this.withheld ??= new RingQueue()).push(segment);
    this.withheldBytes += segment.bytes;
  }

  /** Removes the oldest withheld segment. */
  admit(ignoresRoom: boolean): Segment | undefined {
    const oldest = this.withheld?.peek();
    if (oldest === undefined || !(ignoresRoom || this.hasRoomFor(oldest))) return undefined;
    this.withheldBytes -= oldest.bytes;
    return this.withheld!.shift();
  }

  dropWithheld(): void {
    this.withheld = undefined;
    this.withheldBytes = 0;
  }
}
