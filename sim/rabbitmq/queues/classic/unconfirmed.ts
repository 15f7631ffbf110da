/**
 * Publishes of one channel to one queue that wait for the confirms of replicas (MIR-30). Confirm numbers ascend, so
 * they are stored in a ring of numbers beside a ring of bit masks. A mask has one bit for each replica that has not
 * confirmed, and one bit for "some replica has confirmed".
 */

import { NumberBatch } from '../../../kernel/number-batch.ts';

/** Largest number of replicas: each uses one of the bits 0 to 29. */
export const REPLICAS_MAX = 30;
const SOMEBODY_CONFIRMED = 1 << REPLICAS_MAX;
const REPLICA_BITS = SOMEBODY_CONFIRMED - 1;
const SMALLEST = 8;
/** Shared, because the channels of consumers never publish. */
const NO_NUMBERS = new Float64Array(0);
const NO_MASKS = new Int32Array(0);

export class Unconfirmed {
  private numbers = NO_NUMBERS;
  private masks = NO_MASKS;
  private head = 0;
  private count = 0;

  get isEmpty(): boolean {
    return this.count === 0;
  }

  /** The replicas for which the oldest publish waits, as a bit mask. */
  get awaited(): number {
    return this.count === 0 ? 0 : this.masks[this.head]! & REPLICA_BITS;
  }

  /** Adds a publish that waits for these replicas (at least one bit). */
  add(confirmNumber: number, replicas: number): void {
    if (this.count === this.numbers.length) this.grow();
    const at = (this.head + this.count) & (this.numbers.length - 1);
    this.numbers[at] = confirmNumber;
    this.masks[at] = replicas;
    this.count += 1;
  }

  /** Notes the confirms of one replica. Returns the publishes that wait for no other replica. */
  confirm(confirmNumbers: readonly number[], replica: number): readonly number[] {
    const confirmed = new NumberBatch();
    for (const confirmNumber of confirmNumbers) {
      const at = this.find(confirmNumber);
      if (at < 0) continue;
      const mask = (this.masks[at]! & ~replica) | SOMEBODY_CONFIRMED;
      if ((mask & REPLICA_BITS) !== 0) this.masks[at] = mask;
      else {
        this.masks[at] = 0;
        confirmed.add(confirmNumber);
      }
    }
    this.trim();
    return confirmed.take();
  }

  /**
   * Removes a replica that exited normally, so that no publish waits for it any longer. A publish that no replica has
   * confirmed is nacked.
   */
  withdraw(replica: number): { confirmed: number[]; rejected: number[] } {
    const confirmed: number[] = [];
    const rejected: number[] = [];
    this.forEachAwaiting(replica, (at) => {
      const mask = this.masks[at]! & ~replica;
      this.masks[at] = mask;
      if ((mask & REPLICA_BITS) !== 0) return;
      this.masks[at] = 0;
      (mask === 0 ? rejected : confirmed).push(this.numbers[at]!);
    });
    this.trim();
    return { confirmed, rejected };
  }

  /** Removes one publish, whichever replicas it waits for. Returns false if it is not there. */
  take(confirmNumber: number): boolean {
    const at = this.find(confirmNumber);
    if (at < 0) return false;
    this.masks[at] = 0;
    this.trim();
    return true;
  }

  /** Removes and returns all publishes that wait for a replica. */
  takeAllAwaiting(replica: number): number[] {
    const taken: number[] = [];
    this.forEachAwaiting(replica, (at) => {
      this.masks[at] = 0;
      taken.push(this.numbers[at]!);
    });
    this.trim();
    return taken;
  }

  /** Removes and returns all publishes. */
  takeAll(): number[] {
    return this.takeAllAwaiting(REPLICA_BITS);
  }

  private forEachAwaiting(replicas: number, visit: (at: number) => void): void {
    const wrap = this.numbers.length - 1;
    for (let i = 0; i < this.count; i += 1) {
      const at = (this.head + i) & wrap;
      if ((this.masks[at]! & replicas) !== 0) visit(at);
    }
  }

  /**
   * Position of a confirm number in the ring, or -1. The first guess is right if this queue gets every publish of the
   * channel.
   */
  private find(confirmNumber: number): number {
    const wrap = this.numbers.length - 1;
    if (this.count === 0) return -1;
    let low = 0;
    let high = this.count - 1;
    let guess = confirmNumber - this.numbers[this.head]!;
    while (low <= high) {
      if (guess < low || guess > high) guess = (low + high) >> 1;
      const at = (this.head + guess) & wrap;
      const number = this.numbers[at]!;
      if (number === confirmNumber) return this.masks[at] === 0 ? -1 : at;
      if (number < confirmNumber) low = guess + 1;
      else high = guess - 1;
      guess = (low + high) >> 1;
    }
    return -1;
  }

  /** Removes confirmed publishes at the front. */
  private trim(): void {
    const wrap = this.numbers.length - 1;
    while (this.count > 0 && this.masks[this.head] === 0) {
      this.head = (this.head + 1) & wrap;
      this.count -= 1;
    }
  }

  private grow(): void {
    const size = this.numbers.length;
    const numbers = new Float64Array(Math.max(SMALLEST, size * 2));
    const masks = new Int32Array(numbers.length);
    for (let i = 0; i < this.count; i += 1) {
      numbers[i] = this.numbers[(this.head + i) & (size - 1)]!;
      masks[i] = this.masks[(this.head + i) & (size - 1)]!;
    }
    this.numbers = numbers;
    this.masks = masks;
    this.head = 0;
  }
}
