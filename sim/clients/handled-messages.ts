import type { QueueId } from '../world/records/names.ts';
import type { MessageId } from './job-headers.ts';

/** The stores of `dedupe: shared`, which all clients of a run have in common. */
export type DedupeStores = Map<QueueId, HandledMessages>;

/** The messages that an idempotent consumer has handled (CLI-20), with one byte for each message of a publisher. */
export class HandledMessages {
  /** By message ID: whether the transaction that has written this key is still open. */
  readonly locks = new Map<string, () => boolean>();
  private readonly byPublisher = new Map<number, Uint8Array>();

  has({ publisher, sequence }: MessageId): boolean {
    return this.byPublisher.get(publisher)?.[sequence] === 1;
  }

  add({ publisher, sequence }: MessageId): void {
    let handled = this.byPublisher.get(publisher);
    if (handled === undefined || sequence >= handled.length) {
      const larger = new Uint8Array(2 * sequence + 64);
      larger.set(handled ?? []);
      this.byPublisher.set(publisher, (handled = larger));
    }
    handled[sequence] = 1;
  }

  delete({ publisher, sequence }: MessageId): void {
    this.byPublisher.get(publisher)?.fill(0, sequence, sequence + 1);
  }
}
