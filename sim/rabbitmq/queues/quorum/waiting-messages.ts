/** The waiting messages and consumers of a quorum queue, in the orders that its versions use. */
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';

/** A message in the queue or with a consumer. The object is never changed: a return makes a new one. */
export interface QueuedMessage {
  /** Index of the enqueue in the log. */
  readonly index: number;
  readonly message: BasicMessage;
  /** The size that counts against a byte limit (QQ-36). */
  readonly bytes: number;
  /** Number of earlier deliveries by this queue (QQ-22, Q4-27). */
  readonly acquiredCount: number;
  /** Number of failed deliveries, with those that a dead letter has brought along (V40-5). */
  readonly deliveryCount: number;
  /** Expiry time; 0: never. */
  readonly expiresAtUs: number;
}

/**
 * The number of deliveries that is reported to consumers. Above 0, the message is flagged as redelivered. Until this
 * queue takes back a dead letter, the failures that it has brought along count.
 */
export function countReportedDeliveries({ acquiredCount, deliveryCount }: QueuedMessage): number {
  return acquiredCount === 0 ? deliveryCount : acquiredCount;
}

/** Elements in one row for each priority. The highest priority goes first, and within a priority the oldest element. */
class PriorityRings<T> {
  /** The rows, highest priority first. Empty rows stay. */
  readonly rows: { readonly priority: number; readonly ring: RingQueue<T> }[] = [];

  push(element: T, priority: number): void {
    let at = 0;
    while (at < this.rows.length && this.rows[at]!.priority > priority) at += 1;
    if (this.rows[at]?.priority !== priority) this.rows.splice(at, 0, { priority, ring: new RingQueue() });
    this.rows[at]!.ring.push(element);
  }

  /** The first row that is not empty; undefined if there is none. */
  get first(): RingQueue<T> | undefined {
    for (const { ring } of this.rows) if (ring.length > 0) return ring;
    return undefined;
  }
}

export const HIGHEST_PRIORITY = 31;
const DEFAULT = 4;

/** Waiting messages in one row for each priority (`rabbit_fifo_pq`, Q4-25). */
export class PriorityBands extends PriorityRings<QueuedMessage> {
  length = 0;

  override push(queued: QueuedMessage): void {
    super.push(queued, Math.min(queued.message.properties.priority ?? DEFAULT, HIGHEST_PRIORITY));
    this.length += 1;
  }

  peek(): QueuedMessage | undefined {
    return this.first?.peek();
  }

  shift(row = this.first): QueuedMessage | undefined {
    if (row !== undefined) this.length -= 1;
    return row?.shift();
  }

  /** Removes and returns an expired message at the head of any row (Q4-20). */
  shiftExpired(nowUs: number): QueuedMessage | undefined {
    for (const { ring } of this.rows) {
      const expiresAtUs = ring.peek()?.expiresAtUs ?? 0;
      if (expiresAtUs !== 0 && expiresAtUs <= nowUs) return this.shift(ring);
    }
    return undefined;
  }

  /** Earliest expiry time at the head of a row; 0 for never. */
  get expiryUs(): number {
    let earliest = 0;
    for (const { ring } of this.rows) earliest = pickEarlier(earliest, ring.peek()?.expiresAtUs ?? 0);
    return earliest;
  }

  /** The smallest log index of all messages; undefined if there are none. */
  get smallestIndex(): number | undefined {
    let smallest: number | undefined;
    for (const { ring } of this.rows) {
      const index = ring.peek()?.index;
      if (index !== undefined && (smallest === undefined || index < smallest)) smallest = index;
    }
    return smallest;
  }

  *[Symbol.iterator](): Iterator<QueuedMessage> {
    for (const { ring } of this.rows) yield* ring;
  }
}

const URGENT_ABOVE = 4;
/** Number of deliveries after which a message of the other row has its turn. */
const URGENT_IN_A_ROW = 2;

/** Waiting messages in two rows: urgent messages and others (`rabbit_fifo_q`, V40-3). */
export class TwoBands {
  private readonly urgent = new RingQueue<QueuedMessage>();
  private readonly others = new RingQueue<QueuedMessage>();
  /** Number of deliveries, from either row, since that turn. */
  private sinceOther = 0;

  get length(): number {
    return this.urgent.length + this.others.length;
  }

  push(queued: QueuedMessage): void {
    const { priority = 0 } = queued.message.properties;
    (priority > URGENT_ABOVE ? this.urgent : this.others).push(queued);
  }

  peek(): QueuedMessage | undefined {
    return this.next().peek();
  }

  shift(): QueuedMessage | undefined {
    const next = this.next();
    if (next.length === 0) return undefined;
    this.sinceOther = this.sinceOther === URGENT_IN_A_ROW ? 0 : this.sinceOther + 1;
    return next.shift();
  }

  /** An empty pair of rows in which the same row has its turn. */
  copyTurn(): TwoBands {
    const copy = new TwoBands();
    copy.sinceOther = this.sinceOther;
    return copy;
  }

  private next(): RingQueue<QueuedMessage> {
    const { urgent, others } = this;
    const first = urgent.peek();
    const other = others.peek();
    if (first === undefined) return others;
    // Even in the other row's turn, the urgent message goes first if it is older.
    return other === undefined || this.sinceOther < URGENT_IN_A_ROW || first.index < other.index
      ? urgent
      : others;
  }

  /** The smallest log index of all messages; undefined if there are none. */
  get smallestIndex(): number | undefined {
    const urgent = this.urgent.peek()?.index;
    const other = this.others.peek()?.index;
    return urgent === undefined || other === undefined ? (urgent ?? other) : Math.min(urgent, other);
  }

  *[Symbol.iterator](): Iterator<QueuedMessage> {
    yield* this.urgent;
    yield* this.others;
  }
}

/** The earlier of two times; 0 means never. */
export function pickEarlier(a: number, b: number): number {
  if (a === 0) return b;
  return b === 0 || a < b ? a : b;
}

interface Delayed {
  readonly dueUs: number;
  readonly queued: QueuedMessage;
}

/** The delay of returns: `minUs` for each failure, at most `maxUs`. `type`: failed returns wait, the others, or all. */
export interface DelayedRetry {
  readonly type: 'all' | 'failed' | 'returned';
  readonly minUs: number;
  readonly maxUs: number;
}

/** Delay of a message that was just returned; 0: none. */
export function computeDelayUs(
  retry: DelayedRetry | null,
  { deliveryCount }: QueuedMessage,
  isFailure: boolean,
): number {
  if (retry === null || retry.type === (isFailure ? 'returned' : 'failed')) return 0;
  return Math.min(retry.minUs * Math.max(1, deliveryCount), retry.maxUs);
}

export class DelayedMessages {
  private waiting: Delayed[] = [];

  get length(): number {
    return this.waiting.length;
  }

  /** Time at which the first message is due; 0 if there is none. */
  get dueUs(): number {
    return this.waiting.length === 0 ? 0 : this.waiting[0]!.dueUs;
  }

  add(queued: QueuedMessage, dueUs: number): void {
    let at = this.waiting.length;
    while (at > 0 && this.waiting[at - 1]!.dueUs > dueUs) at -= 1;
    this.waiting.splice(at, 0, { dueUs, queued });
  }

  takeDue(nowUs: number): QueuedMessage[] {
    const count = this.waiting.findIndex(({ dueUs }) => dueUs > nowUs);
    return this.waiting.splice(0, count === -1 ? this.waiting.length : count).map(({ queued }) => queued);
  }

  takeOver({ waiting }: DelayedMessages): void {
    this.waiting = [...waiting];
  }

  *[Symbol.iterator](): Iterator<QueuedMessage> {
    for (const { queued } of this.waiting) yield queued;
  }
}

// --- waiting consumers ----------------------------------------------------------------------------------------

/**
 * Number of consumers that are remembered after they have left the rows. Above it, all of them are removed together,
 * once they are the majority.
 */
const IDLE_MAX = 64;

/** Consumers that can take a message, by priority and then in the order in which they became ready (QQ-26). */
export class ServiceQueue extends PriorityRings<string> {
  /**
   * True for each consumer that stands in a row; false for a consumer that has left the row. A consumer usually returns
   * soon, so its entry is not deleted at once: a `Map` with as many deletions as insertions builds new tables all the
   * time.
   */
  private readonly waits = new Map<string, boolean>();
  private idle = 0;

  /** Puts a consumer at the end of its row, unless it is already there. */
  override push(key: string, priority: number): void {
    const waits = this.waits.get(key);
    if (waits === true) return;
    if (waits === false) this.idle -= 1;
    this.waits.set(key, true);
    super.push(key, priority);
  }

  /** True if a consumer of at least this priority waits. */
  waitsFrom(priority: number): boolean {
    return this.rows.some((row) => row.priority >= priority && row.ring.length > 0);
  }

  /** Removes and returns the next consumer; undefined if there is none. */
  shift(): string | undefined {
    const key = this.first?.shift();
    if (key === undefined) return undefined;
    this.waits.set(key, false);
    this.idle += 1;
    if (this.idle > IDLE_MAX && this.idle * 2 > this.waits.size) this.forgetIdle();
    return key;
  }

  private forgetIdle(): void {
    for (const [key, waits] of this.waits) if (!waits) this.waits.delete(key);
    this.idle = 0;
  }

  copy(): ServiceQueue {
    const copy = new ServiceQueue();
    for (const { priority, ring } of this.rows) for (const key of ring) copy.push(key, priority);
    return copy;
  }
}
