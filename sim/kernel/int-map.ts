/**
 * A map with integer keys, in the order of insertion, for things that wait for an answer: confirms by number,
 * acknowledgements by tag. It works like `Map`, but keeps its arrays while entries come and go. A `Map` with as many
 * deletions as insertions builds new tables again and again. V8 links its old tables, so a single table that has
 * survived long enough keeps all later ones in memory. With a million messages waiting, that garbage cost a quarter of
 * the run.
 *
 * Entries are stored in the order of insertion. `slots` finds an entry by its number (open addressing, at most half
 * full). A deleted entry leaves a gap until the arrays are full; then the other entries are moved together. Code that
 * iterates over the map may delete entries, but must not add any.
 */

const clz32 = Math.clz32;

const NONE = -1;
const CAPACITY_MIN = 8;
/** Capacity above which the arrays are dropped once the map is empty, so that a burst does not keep its memory. */
const LARGEST_KEPT = 4096;
/** Factor for Fibonacci hashing, which spreads numbers with any stride over the slots. */
const GOLDEN = 0x9e3779b1;
/** Shared, because most maps stay empty, and even an empty typed array takes 200 bytes. */
const NO_SLOTS = new Int32Array(0);

export class IntMap<V> {
  /** Numbers of the entries, at least 0. `NONE` marks a gap. */
  private numbers: number[] = [];
  private values: (V | undefined)[] = [];
  /** Position of the entry for each hash, else `NONE`. There are twice as many slots as entries have room. */
  private slots = NO_SLOTS;
  private shift = 32;
  private capacity = 0;
  /** Position of the first entry that is not a gap, and the end of the entries. */
  private first = 0;
  private end = 0;
  size = 0;

  constructor() {
    // The second write tells V8 that these fields change. V8 treats a field that was written once as a constant, and
    // discards the compiled code when the field changes later.
    this.clear();
  }

  get(number: number): V | undefined {
    const entry = this.find(number);
    return entry === NONE ? undefined : this.values[entry];
  }

  /** Adds an entry at the end, or replaces the value of an existing entry in its place. */
  set(number: number, value: V): void {
    const entry = this.find(number);
    if (entry !== NONE) {
      this.values[entry] = value;
      return;
    }
    if (this.end === this.capacity) this.makeRoom();
    this.place(number, this.end);
    this.numbers[this.end] = number;
    this.values[this.end] = value;
    this.end += 1;
    this.size += 1;
  }

  /** Deletes an entry. Returns false if there is none. */
  delete(number: number): boolean {
    const entry = this.find(number);
    if (entry === NONE) return false;
    this.numbers[entry] = NONE;
    this.values[entry] = undefined;
    this.size -= 1;
    if (this.size === 0 && this.capacity > LARGEST_KEPT) this.clear();
    else if (entry === this.first) this.skipGaps();
    return true;
  }

  clear(): void {
    this.numbers = [];
    this.values = [];
    this.slots = NO_SLOTS;
    this.shift = 32;
    this.capacity = 0;
    this.first = 0;
    this.end = 0;
    this.size = 0;
  }

  /** The oldest number in the map; undefined in an empty map. */
  firstNumber(): number | undefined {
    return this.size === 0 ? undefined : this.numbers[this.first];
  }

  *[Symbol.iterator](): IterableIterator<[number, V]> {
    for (let entry = this.first; entry < this.end; entry += 1) {
      const number = this.numbers[entry]!;
      if (number !== NONE) yield [number, this.values[entry]!];
    }
  }

  private find(number: number): number {
    if (this.size === 0) return NONE;
    const { slots, numbers, first } = this;
    // Answers usually come in order.
    if (numbers[first] === number) return first;
    const mask = slots.length - 1;
    for (let slot = Math.imul(number, GOLDEN) >>> this.shift; ; slot = (slot + 1) & mask) {
      const entry = slots[slot]!;
      if (entry === NONE || numbers[entry] === number) return entry;
    }
  }

  private place(number: number, entry: number): void {
    const { slots } = this;
    const mask = slots.length - 1;
    let slot = Math.imul(number, GOLDEN) >>> this.shift;
    while (slots[slot] !== NONE) slot = (slot + 1) & mask;
    slots[slot] = entry;
  }

  private skipGaps(): void {
    while (this.first < this.end && this.numbers[this.first] === NONE) this.first += 1;
  }

  /** Moves the entries together. Doubles a capacity that is more than half full, and halves one under an eighth. */
  private makeRoom(): void {
    const { numbers, values } = this;
    let end = 0;
    for (let entry = this.first; entry < this.end; entry += 1) {
      if (numbers[entry] === NONE) continue;
      numbers[end] = numbers[entry]!;
      values[end] = values[entry];
      end += 1;
    }
    this.first = 0;
    this.end = end;
    this.fit(end);
    for (let entry = end; entry < this.capacity; entry += 1) {
      numbers[entry] = NONE;
      values[entry] = undefined;
    }
    if (numbers.length !== this.capacity) {
      numbers.length = this.capacity;
      values.length = this.capacity;
    }
    for (let entry = 0; entry < end; entry += 1) this.place(numbers[entry]!, entry);
  }

  private fit(living: number): void {
    let capacity = Math.max(this.capacity, CAPACITY_MIN);
    while (living * 2 > capacity) capacity *= 2;
    while (capacity > CAPACITY_MIN && living * 8 < capacity) capacity /= 2;
    if (capacity === this.capacity) {
      this.slots.fill(NONE);
      return;
    }
    this.capacity = capacity;
    this.slots = new Int32Array(capacity * 2).fill(NONE);
    this.shift = clz32(capacity * 2) + 1;
  }
}
