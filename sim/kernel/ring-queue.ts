/**
 * A first-in-first-out queue in a ring buffer that doubles when it is full. `Array.shift` moves every element of a long
 * array; this queue does not. The queue keeps no reference to removed elements. A large buffer is released when the
 * queue becomes empty.
 */

/**
 * Capacity after the first element. An empty queue has no buffer, because most processes never use all their queues.
 */
const SMALLEST = 8;
/** Capacity above which the ring is dropped once it is empty, so that a burst does not keep its memory. */
const LARGEST_KEPT = 4096;

export class RingQueue<T> {
  private ring: (T | undefined)[] = [];
  private head = 0;
  length = 0;

  push(element: T): void {
    if (this.length === this.ring.length) this.grow();
    this.ring[(this.head + this.length) & (this.ring.length - 1)] = element;
    this.length += 1;
  }

  /** Removes and returns the oldest element, or returns undefined when there is none. */
  shift(): T | undefined {
    if (this.length === 0) return undefined;
    const element = this.ring[this.head];
    this.ring[this.head] = undefined;
    this.head = (this.head + 1) & (this.ring.length - 1);
    this.length -= 1;
    if (this.length === 0 && this.ring.length > LARGEST_KEPT) this.clear();
    return element;
  }

  /** The oldest element, which stays in the queue, or undefined if there is none. */
  peek(): T | undefined {
    return this.ring[this.head];
  }

  clear(): void {
    this.ring = [];
    this.head = 0;
    this.length = 0;
  }

  /** The elements, oldest first. The queue must not change during the iteration. */
  *[Symbol.iterator](): Iterator<T> {
    for (let i = 0; i < this.length; i += 1) yield this.at(i) as T;
  }

  private grow(): void {
    const ring: (T | undefined)[] = [];
    const capacity = Math.max(SMALLEST, this.ring.length * 2);
    while (ring.length < capacity) ring.push(ring.length < this.length ? this.at(ring.length) : undefined);
    this.ring = ring;
    this.head = 0;
  }

  private at(nth: number): T | undefined {
    return this.ring[(this.head + nth) & (this.ring.length - 1)];
  }
}
