/** A set of messages, with one bit for each. It tells whether a series of records is about certain messages. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';

const WORD_BITS = 16;

export class MessageSet {
  /** By the number of the publisher, and then by the index of the word. */
  private readonly words = new Map<number, Map<number, number>>();

  static join(sets: readonly MessageSet[]): MessageSet {
    const joined = new MessageSet();
    for (const set of sets)
      for (const [publisher, words] of set.words)
        for (const [index, bits] of words) joined.addBits(publisher, index, bits);
    return joined;
  }

  get size(): number {
    let size = 0;
    for (const words of this.words.values())
      for (const word of words.values()) for (let bits = word; bits !== 0; bits &= bits - 1) size += 1;
    return size;
  }

  /** Adds the messages [from, to) of a publisher. */
  add(publisher: number, from: number, to = from + 1): void {
    for (let next = from; next < to;) {
      const offset = next % WORD_BITS;
      const count = Math.min(WORD_BITS - offset, to - next);
      this.addBits(publisher, (next - offset) / WORD_BITS, ((1 << count) - 1) << offset);
      next += count;
    }
  }

  intersect(other: MessageSet): MessageSet {
    const common = new MessageSet();
    for (const [publisher, words] of this.words) {
      const others = other.words.get(publisher);
      if (others === undefined) continue;
      for (const [index, bits] of words) common.addBits(publisher, index, bits & (others.get(index) ?? 0));
    }
    return common;
  }

  private addBits(publisher: number, index: number, bits: number): void {
    if (bits === 0) return;
    const words = getOrInsert(this.words, publisher, () => new Map<number, number>());
    words.set(index, (words.get(index) ?? 0) | bits);
  }
}
