/**
 * The event queue: a hierarchical timing wheel, exact to the microsecond.
 *
 * Level 0 has a list for each of the 1,024 microseconds of its current window. A list of level 1 spans 1,024 µs, a list
 * of level 2 about a second, and so on up to 35 years. An event goes to the lowest level whose current window contains
 * its time. When the clock reaches a list of a higher level, the events of that list are spread over the levels below.
 * So all events of one microsecond are always in one list, in the order of their insertion. Equal times need no
 * sequence number and no sorting, and an event costs the same in a burst as alone. The first event is always in the
 * first list that is not empty. If that list is short, the queue searches it instead of spreading it, so a nearly idle
 * simulation jumps from event to event.
 *
 * Events of the current microsecond are in one FIFO list for each priority. New events for the current time are added
 * to these lists directly.
 *
 * Lists are circular and doubly linked, so an event is cancelled by unlinking it, whichever list it is in. All data is
 * in one ArrayBuffer. An event is a node of eight 32-bit words, half a cache line, so access to an event costs at most
 * one cache miss. A node is named by the index of its first word. Released nodes are used again, the latest first.
 *
 * The total order is: time, then priority (smaller first), then insertion. It applies to the events that are in the
 * queue at the moment.
 */
import { fail, invariant } from './invariant.ts';

const clz32 = Math.clz32;

// A node has eight words. The first two hold its time as a double.
const NODE = 8;
const NEXT = 2;
const PREVIOUS = 3;
/** Operation × 4 + priority. */
const KIND = 4;
const A = 5;
const B = 6;
/** Counts the events that have used this node. Distinguishes a valid handle from a stale one. */
const GENERATION = 7;

/**
 * A handle is generation × 2^25 + node. There are four million nodes, and a handle repeats after 2^28 uses of its node.
 */
const HANDLE_NODES = 33_554_432;
/**
 * Generation of a new node. It makes every handle larger than 2^31, so V8 stores a double in each field for a handle
 * from the first one on. With smaller first handles, such fields changed in the middle of a run: in ten minutes of a
 * quorum queue, V8 discarded the compiled code of 33 more functions.
 */
const FIRST_GENERATION = 64;
const GENERATION_MASK = 0x0fffffff;
/** Room for 750 events. Memory for more is cleared for each run, and short runs never need it. */
const FIRST_CAPACITY = 1 << 14;

/** Priorities are 0 to 3. */
export const PRIORITIES = 4;
const PRIORITY_MASK = PRIORITIES - 1;
/** The wheel reaches to 2^50 µs, 35 years: longer than any run. */
const END_OF_TIME_US = 1_125_899_906_842_624;

const LEVELS = 5;
const SLOT_BITS = 10;
const SLOTS = 1 << SLOT_BITS;
const SLOT_MASK = SLOTS - 1;
/** Number of levels that cover the low 30 bits of a time. 32-bit arithmetic is enough for them. */
const NEAR_LEVELS = 3;
const NEAR_MASK = 0x3fffffff;

// Indexes into `clock`, which holds the changing times of a queue.
/** Time of the event taken last. The ready events belong to this microsecond. */
const CURRENT = 0;
/** Time after which no event is taken. */
const LIMIT = 1;
/** A time that lies in the current window of every level. */
const POSITION = 2;

/** Length up to which a list is searched for its earliest event. A longer list is spread. */
const FEW = 8;

/**
 * The buffer begins with the heads of the wheel's lists, 1,024 for each level. A head has only the two links of a node,
 * at the same offsets. So the heads of one level fit into the processor's first cache.
 */
const HEAD_BITS = 1;
const HEAD = 1 << HEAD_BITS;
const LEVEL_BITS = SLOT_BITS + HEAD_BITS;
/** Heads of the ready lists, one for each priority. They follow the heads of the wheel. */
const READY = LEVELS << LEVEL_BITS;
/**
 * Bits that mark the lists of the wheel that are not empty, 32 words for each level. They follow the links of the last
 * ready list.
 */
const OCCUPIED = READY + PRIORITIES * HEAD + NODE;
const OCCUPIED_BITS = SLOT_BITS - 5;
/** One word for each level. Its bits mark the words of `OCCUPIED` that are not 0. */
const OCCUPIED_WORDS = OCCUPIED + (LEVELS << OCCUPIED_BITS);
/** First node for events. */
const FIRST_EVENT = OCCUPIED_WORDS + NODE;

export class EventQueue {
  private words = new Int32Array(FIRST_CAPACITY);
  /** The same memory as doubles. The time of a node is at half its index. */
  private times = new Float64Array(this.words.buffer);
  /** First node in the chain of released nodes, 0 if there is none. */
  private free = 0;
  /** First node that has never been used. All nodes after it are unused too. */
  private firstUnused = FIRST_EVENT;
  /**
   * The changing times. They are in an array because V8 allocates memory for a double that is passed to, or returned
   * from, a function that is not inlined.
   */
  private readonly clock = new Float64Array(3);
  /** End of the current window of each level. */
  private readonly windowEnds = new Float64Array(LEVELS);
  /**
   * Time that one list of each level spans, and its reciprocal. The reciprocal is exact, because the time is a power of
   * two.
   */
  private readonly spans = new Float64Array(LEVELS);
  private readonly perSpan = new Float64Array(LEVELS);

  /** One bit for each level that has events. */
  private occupiedLevels = 0;
  /** One bit for each priority that has ready events. */
  private ready = 0;

  constructor() {
    for (let head = 0; head < READY + PRIORITIES * HEAD; head += HEAD) this.makeEmpty(head);
    for (let level = 0, span = 1; level < LEVELS; level += 1, span *= SLOTS) {
      this.spans[level] = span;
      this.perSpan[level] = 1 / span;
      this.windowEnds[level] = span * SLOTS;
    }
  }

  /**
   * Adds an event and returns its node. `timeUs` is an integer. It must not be before the event taken last, nor before
   * the limit if `take` has found nothing. `operation`, `a` and `b` are 32-bit integers; `operation` is from 0 to 2^29
   * - 1.
   */
  insert(timeUs: number, priority: number, operation: number, a: number, b: number): number {
    const node = this.free === 0 ? this.newNode() : this.free;
    const words = this.words;
    if (node === this.free) this.free = words[node + NEXT]!;
    this.times[node >> 1] = timeUs;
    words[node + KIND] = (operation << 2) | priority;
    words[node + A] = a;
    words[node + B] = b;
    if (timeUs === this.clock[CURRENT]) this.appendReady(node, priority);
    else this.appendToWheel(node);
    return node;
  }

  /** Removes a pending event from its list. The caller must `release` it afterwards. */
  unlink(node: number): void {
    const words = this.words;
    const next = words[node + NEXT]!;
    const previous = words[node + PREVIOUS]!;
    words[previous + NEXT] = next;
    words[next + PREVIOUS] = previous;
    // Only the last event of a list has the same neighbour on both sides: the head of the list.
    if (next !== previous) return;
    if (next < READY) this.markEmpty(next);
    else this.ready &= ~(1 << ((next - READY) >> HEAD_BITS));
  }

  /**
   * Removes the first event in the total order, if its time is within the limit, and returns its node. The node stays
   * readable until `release`. Returns 0 if there is no such event.
   */
  take(): number {
    while (this.ready === 0) {
      if (this.occupiedLevels === 0) return 0;
      const head = this.firstOccupied();
      const first = this.earliestOfFew(head);
      if (first !== 0) return this.takeFromWheel(first, head);
      if (!this.spread(head)) return 0;
    }
    const { words, ready } = this;
    const head = READY + findLowestBit(ready) * HEAD;
    const first = words[head + NEXT]!;
    const next = words[first + NEXT]!;
    words[head + NEXT] = next;
    words[next + PREVIOUS] = head;
    if (next === head) this.ready = ready & (ready - 1);
    return first;
  }

  /** Sets the time after which `take` returns no events; Infinity is allowed. */
  setLimit(limitUs: number): void {
    this.clock[LIMIT] = limitUs;
  }

  /** True if an event of the current microsecond waits. */
  get hasReady(): boolean {
    return this.ready !== 0;
  }

  /** True if no event is pending. */
  isEmpty(): boolean {
    return this.ready === 0 && this.occupiedLevels === 0;
  }

  // --- nodes -------------------------------------------------------------------------------------------------

  /** The handle of the event in this node; never 0. */
  handle(node: number): number {
    return this.words[node + GENERATION]! * HANDLE_NODES + node;
  }

  /** The node of a pending event, or 0 if the handle is stale or was never given out. */
  find(handle: number): number {
    const node = handle & (HANDLE_NODES - NODE);
    return node >= FIRST_EVENT && node < this.firstUnused && this.handle(node) === handle ? node : 0;
  }

  /** The time of the event in this node, µs. */
  timeUs(node: number): number {
    return this.times[node >> 1]!;
  }

  operation(node: number): number {
    return this.words[node + KIND]! >> 2;
  }

  a(node: number): number {
    return this.words[node + A]!;
  }

  b(node: number): number {
    return this.words[node + B]!;
  }

  /** Releases the node of an event that was taken or unlinked. Its handle is stale from now on. */
  release(node: number): void {
    const words = this.words;
    words[node + GENERATION] = (words[node + GENERATION]! + 1) & GENERATION_MASK;
    words[node + NEXT] = this.free;
    this.free = node;
  }

  private newNode(): number {
    if (this.firstUnused === this.words.length) this.grow();
    const node = this.firstUnused;
    this.words[node + GENERATION] = FIRST_GENERATION;
    this.firstUnused += NODE;
    return node;
  }

  private grow(): void {
    const words = new Int32Array(this.words.length * 2);
    invariant(words.length <= HANDLE_NODES, 'more than four million events are pending');
    words.set(this.words);
    this.words = words;
    this.times = new Float64Array(words.buffer);
  }

  // --- lists -------------------------------------------------------------------------------------------------

  private append(node: number, head: number): void {
    const words = this.words;
    const last = words[head + PREVIOUS]!;
    words[node + NEXT] = head;
    words[node + PREVIOUS] = last;
    words[last + NEXT] = node;
    words[head + PREVIOUS] = node;
  }

  /** Makes a list empty. Nodes in it are not released. */
  private makeEmpty(head: number): void {
    this.words[head + NEXT] = head;
    this.words[head + PREVIOUS] = head;
  }

  /** The head of the first list of the wheel that is not empty. There must be one. */
  private firstOccupied(): number {
    const words = this.words;
    const level = findLowestBit(this.occupiedLevels);
    const word = (level << OCCUPIED_BITS) + findLowestBit(words[OCCUPIED_WORDS + level]!);
    return ((word << 5) + findLowestBit(words[OCCUPIED + word]!)) << HEAD_BITS;
  }

  /**
   * Searches a list that is not empty for its earliest event. Returns 0 if the list is longer than `FEW`, or if several
   * events share the earliest time: only the ready lists can put those in order.
   */
  private earliestOfFew(head: number): number {
    const { words, times } = this;
    let earliest = words[head + NEXT]!;
    let earliestUs = times[earliest >> 1]!;
    let isUnique = true;
    let node = words[earliest + NEXT]!;
    for (let seen = 1; node !== head; seen += 1) {
      if (seen === FEW) return 0;
      const timeUs = times[node >> 1]!;
      if (timeUs < earliestUs) {
        earliest = node;
        earliestUs = timeUs;
        isUnique = true;
      } else if (timeUs === earliestUs) isUnique = false;
      node = words[node + NEXT]!;
    }
    return isUnique ? earliest : 0;
  }

  private takeFromWheel(first: number, head: number): number {
    const timeUs = this.times[first >> 1]!;
    if (timeUs > this.clock[LIMIT]!) return 0;
    this.unlink(first);
    this.clock[CURRENT] = timeUs;
    if (this.words[head + NEXT] === head) {
      this.clock[POSITION] = timeUs;
      this.enter(head >> LEVEL_BITS);
    }
    return first;
  }

  /** Moves the windows of all levels below `level` to the present position. These levels must be empty. */
  private enter(level: number): void {
    const positionUs = this.clock[POSITION]!;
    for (let below = 0; below < level; below += 1) {
      const windowUs = this.spans[below + 1]!;
      this.windowEnds[below] = (Math.floor(positionUs * this.perSpan[below + 1]!) + 1) * windowUs;
    }
  }

  /**
   * Empties a list of the wheel, in order, into the levels below, or from level 0 into the ready lists. If the span of
   * the list begins after the limit, does nothing and returns false: otherwise the position would pass times for which
   * events can still be added.
   */
  private spread(head: number): boolean {
    const level = head >> LEVEL_BITS;
    const slot = (head >> HEAD_BITS) & SLOT_MASK;
    const startUs = this.windowEnds[level]! - (SLOTS - slot) * this.spans[level]!;
    if (startUs > this.clock[LIMIT]!) return false;

    const words = this.words;
    let node = words[head + NEXT]!;
    this.makeEmpty(head);
    this.markEmpty(head);
    this.clock[POSITION] = startUs;
    this.enter(level);
    if (level === 0) this.clock[CURRENT] = startUs;
    while (node !== head) {
      const next = words[node + NEXT]!;
      if (level === 0) this.appendReady(node, words[node + KIND]! & PRIORITY_MASK);
      else this.appendToWheel(node);
      node = next;
    }
    return true;
  }

  private appendReady(node: number, priority: number): void {
    this.append(node, READY + priority * HEAD);
    this.ready |= 1 << priority;
  }

  private appendToWheel(node: number): void {
    const words = this.words;
    const timeUs = this.times[node >> 1]!;
    let head: number;
    if (timeUs < this.windowEnds[NEAR_LEVELS - 1]!) {
      // The level depends on the highest bit in which the time differs from the position. × 205 >> 11 divides by 10.
      const highest = 31 - clz32(((timeUs ^ this.clock[POSITION]!) & NEAR_MASK) | 1);
      const level = (highest * 205) >> 11;
      head = (level << LEVEL_BITS) + (((timeUs >> (level * SLOT_BITS)) & SLOT_MASK) << HEAD_BITS);
    } else head = this.farHead(node, timeUs);
    if (words[head + NEXT] === head) this.markOccupied(head);
    this.append(node, head);
  }

  /** The head of the list for a time beyond the near levels. Times after the wheel's end are set to its end. */
  private farHead(node: number, wantedUs: number): number {
    if (wantedUs === Infinity) fail('an event needs a time');
    const timeUs = Math.min(wantedUs, END_OF_TIME_US - 1);
    this.times[node >> 1] = timeUs;
    let level = NEAR_LEVELS;
    while (timeUs >= this.windowEnds[level]!) level += 1;
    const slot = (timeUs * this.perSpan[level]!) & SLOT_MASK;
    return (level << LEVEL_BITS) + (slot << HEAD_BITS);
  }

  private markOccupied(head: number): void {
    const words = this.words;
    const list = head >> HEAD_BITS;
    const word = list >> 5;
    const level = list >> SLOT_BITS;
    words[OCCUPIED + word]! |= 1 << (list & 31);
    words[OCCUPIED_WORDS + level]! |= 1 << (word & 31);
    this.occupiedLevels |= 1 << level;
  }

  /** Clears the bit of an empty list, and the bits of its word and its level if they are empty too. */
  private markEmpty(head: number): void {
    const words = this.words;
    const list = head >> HEAD_BITS;
    const word = list >> 5;
    const level = list >> SLOT_BITS;
    if ((words[OCCUPIED + word]! &= ~(1 << (list & 31))) !== 0) return;
    if ((words[OCCUPIED_WORDS + level]! &= ~(1 << (word & 31))) === 0) this.occupiedLevels &= ~(1 << level);
  }
}

/** Index of the lowest bit set in a word that is not 0. */
function findLowestBit(word: number): number {
  return 31 - clz32(word & -word);
}
