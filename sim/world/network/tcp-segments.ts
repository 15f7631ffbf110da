/** The segments of one direction of a TCP connection that have not arrived, the oldest first. */
import { appendTo } from '../../kernel/append-to.ts';
import { RingQueue } from '../../kernel/ring-queue.ts';
import type { CloseReason } from './tcp-owner.ts';

export interface TcpSegment {
  payload: object;
  /** More payloads that were written at the same instant. */
  more: object[] | undefined;
  bytes: number;
  ending: CloseReason | undefined;
  /** Planned time of arrival; Infinity while the connection is stalled or loses packets, or has no room for it. */
  arrivesUs: number;
  writtenUs: number;
}

/** Payload of a segment object that waits to be used again, and of each part of a large write but the last. */
export const NOTHING = {};

export class TcpSegments {
  readonly queue = new RingQueue<TcpSegment>();
  /** The last of `queue`, unless that is empty. */
  private tail: TcpSegment | undefined;
  /** The object of the last arrived segment, which is used again: most connections have one segment on its way. */
  private spare: TcpSegment | undefined;

  constructor(
    private readonly segmentMaxBytes: number,
    private readonly clock: { readonly nowUs: number },
  ) {}

  get isEmpty(): boolean {
    return this.queue.length === 0;
  }

  add(payload: object, bytes: number, ending: CloseReason | undefined, arrivesUs: number): TcpSegment {
    const segment = this.spare ?? {
      payload,
      more: undefined,
      bytes,
      ending,
      arrivesUs,
      writtenUs: this.clock.nowUs,
    };
    this.spare = undefined;
    segment.payload = payload;
    segment.bytes = bytes;
    segment.ending = ending;
    segment.arrivesUs = arrivesUs;
    segment.writtenUs = this.clock.nowUs;
    this.queue.push(segment);
    this.tail = segment;
    return segment;
  }

  /** Adds a payload to the last segment. Returns false if that takes no more. */
  extendLast(payload: object, bytes: number): boolean {
    const tail = this.isEmpty ? undefined : this.tail;
    if (tail === undefined || tail.bytes >= this.segmentMaxBytes || tail.ending !== undefined) return false;
    tail.more = appendTo(tail.more, payload);
    tail.bytes += bytes;
    return true;
  }

  recycle(segment: TcpSegment): void {
    segment.payload = NOTHING;
    segment.more = undefined;
    this.spare = segment;
  }
}
