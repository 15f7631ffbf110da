/**
 * The kernel takes only a limited amount of a connection's data at a time (NET-29). The rest waits in the sender, where
 * it does not take up a narrow link, so other connections get their turn.
 */
import { RingQueue } from '../../kernel/ring-queue.ts';

/** The most to which Linux lets a send buffer grow (`tcp_wmem`). */
export const SEND_BUFFER_BYTES = 4_194_304;
/** A write that exceeds the buffer enters it in parts of this size. */
export const WRITE_PART_BYTES = SEND_BUFFER_BYTES / 4;

interface WaitingWrite<Segment> {
  readonly segment: Segment;
  readonly writtenUs: number;
}

/** The writes that wait for room in the send buffer. */
export class WaitingWrites<Segment extends { readonly bytes: number }> {
  private readonly writes = new RingQueue<WaitingWrite<Segment>>();
  bytes = 0;

  get isEmpty(): boolean {
    return this.writes.length === 0;
  }

  add(segment: Segment, writtenUs: number): void {
    this.writes.push({ segment, writtenUs });
    this.bytes += segment.bytes;
  }

  /** Removes the oldest write, if it fits. `outstandingBytes`: all that has not arrived, these writes included. */
  takeIfRoom(outstandingBytes: number, capacityBytes: number): WaitingWrite<Segment> | undefined {
    const oldest = this.writes.peek();
    const bufferedBytes = outstandingBytes - this.bytes;
    if (oldest === undefined || (bufferedBytes > 0 && bufferedBytes + oldest.segment.bytes > capacityBytes))
      return undefined;
    this.bytes -= oldest.segment.bytes;
    return this.writes.shift();
  }

  clear(): void {
    this.writes.clear();
    this.bytes = 0;
  }
}
