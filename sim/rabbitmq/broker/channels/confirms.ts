/**
 * Publisher confirms of one channel (`rabbit_confirms`): the queues that have not settled a publish yet, and the
 * confirms that are ready for the client. Ready confirms are collected and sent together. One `multiple` covers
 * everything below the first publish that is still open, and single confirms cover the rest (BRK-42).
 */

import { NumberBatch } from '../../../kernel/number-batch.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { QueueId } from '../../../world/records/names.ts';

/** The queues that a publish waits for. One queue is stored as a plain string, because most publishes have one. */
type QueueNames = string | string[];

export class Confirms {
  /** Open publishes by number. Numbers are added in ascending order, so the first is the smallest. */
  private readonly outstanding = new IntMap<QueueNames>();
  private readonly acked = new NumberBatch();
  private readonly nacked = new NumberBatch();
  /** The latest refusal of publishes by a queue. */
  readonly refusal: { because: RecordNumber; queueId?: QueueId | undefined } = { because: NO_RECORD };

  get unconfirmed(): number {
    return this.outstanding.size;
  }

  /** Returns whether confirms or refusals are ready for the client. */
  get hasNews(): boolean {
    return this.acked.length > 0 || this.nacked.length > 0;
  }

  /** Adds a publish that went to these queues. Numbers must ascend. */
  add(number: number, queues: readonly string[]): void {
    this.outstanding.set(number, queues.length === 1 ? queues[0]! : queues.slice());
  }

  /** Adds a publish that was routed to no queue. It is confirmed at once (BRK-10). */
  addSettled(number: number): void {
    this.acked.add(number);
  }

  /** Notes that a queue has settled these publishes (MIR-30). Publishes that do not wait for this queue are ignored. */
  confirmed(queue: string, numbers: readonly number[]): void {
    for (let i = 0; i < numbers.length; i += 1) this.settleOne(queue, numbers[i]!);
  }

  private settleOne(queue: string, number: number): void {
    const waiting = this.outstanding.get(number);
    if (waiting === undefined) return;
    if (typeof waiting === 'string') {
      if (waiting !== queue) return;
    } else {
      const index = waiting.indexOf(queue);
      if (index < 0) return;
      waiting.splice(index, 1);
      if (waiting.length > 0) return;
    }
    this.outstanding.delete(number);
    this.acked.add(number);
  }

  /** Notes that a queue has refused these publishes. One refusal is enough for a nack, whatever other queues answer. */
  reject(numbers: readonly number[], because = NO_RECORD, queueId?: QueueId): void {
    this.refusal.because = because;
    for (const number of numbers) {
      if (!this.outstanding.delete(number)) continue;
      this.nacked.add(number);
      this.refusal.queueId = queueId;
    }
  }

  /**
   * Sends all collected confirms. `tell` gets a number, whether it covers all up to it, and whether it is refused.
   * Returns the numbers that are confirmed.
   */
  flush(tell: (number: number, multiple: boolean, refused: boolean) => void): readonly number[] {
    const acked = sortAscending(this.acked.take());
    const nacked = sortAscending(this.nacked.take());
    if (acked.length === 1) tell(acked[0]!, false, false);
    else this.coalesce(acked, nacked, false, tell);
    this.coalesce(nacked, acked, true, tell);
    return acked;
  }

  private coalesce(
    numbers: readonly number[],
    opposite: readonly number[],
    refused: boolean,
    tell: (number: number, multiple: boolean, refused: boolean) => void,
  ): void {
    if (numbers.length === 0) return;
    const firstOpen = this.outstanding.firstNumber() ?? Infinity;
    const cutoff = Math.min(firstOpen, opposite[0] ?? Infinity);
    let together = 0;
    while (together < numbers.length && numbers[together]! < cutoff) together++;
    if (together > 0) tell(numbers[together - 1]!, true, refused);
    for (let i = together; i < numbers.length; i += 1) tell(numbers[i]!, false, refused);
  }

  /** Takes the numbers that all queues have confirmed, for a protocol that answers each publish by itself. */
  takeConfirmed(): readonly number[] {
    return sortAscending(this.acked.take());
  }

  takeRejected(): readonly number[] {
    return sortAscending(this.nacked.take());
  }

  /** Drops the collected confirms. A closing channel sends none. */
  discard(): void {
    this.acked.take();
    this.nacked.take();
  }
}

/** Sorts numbers. Most lists are already in order and are returned as they are. */
function sortAscending(numbers: readonly number[]): readonly number[] {
  for (let i = 1; i < numbers.length; i += 1) {
    if (numbers[i]! < numbers[i - 1]!) return numbers.toSorted((a, b) => a - b);
  }
  return numbers;
}
