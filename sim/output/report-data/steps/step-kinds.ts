/**
 * Kinds of steps, each with a number. A kind is a record without its time and its message. For example, `copy_stored`
 * of ha.orders at rabbit2, a mirror, by gm, is one kind. A run has few kinds, however many messages it has, so a log
 * holds one number in place of up to six slots.
 */
import type { RecordField, RecordType } from '../../../kernel/record-type.ts';

/** Maximum number of kinds. Only runs with thousands of clients on dozens of queues have more. */
const KINDS_MAX = 65_535;
/** Number of words for each kind: the index of its type, and six slots of the record other than its message. */
const WORDS = 7;

const isMessage = ({ type }: RecordField): boolean => type === 'message';

export class StepKinds {
  /** For each type, the index of the first of the two slots that name the message: 0 or 1. */
  readonly messageSlots: readonly number[];
  /** For each type, true if its records name a second message after the first. */
  readonly referringTypes: readonly boolean[];
  private words = new Int32Array(256 * WORDS);
  /** Numbers of kinds plus one, by hash; 0 marks a free place. The length is a power of two. */
  private table = new Int32Array(1_024);
  private used = 0;

  constructor(readonly types: readonly RecordType[]) {
    this.messageSlots = types.map(({ fields }) => fields.findIndex(isMessage));
    this.referringTypes = types.map(({ fields }) => fields.filter(isMessage).length > 1);
  }

  /** The number of kinds. Kinds are numbered from 0. */
  get count(): number {
    return this.used;
  }

  /** The number of a kind; -1 if there are too many. `a` to `f` are the slots of the record without its message. */
  number(type: number, a: number, b: number, c: number, d: number, e: number, f: number): number {
    const { words, table } = this;
    // The products do not depend on one another, so a processor computes them side by side. The upper bits of their sum
    // depend on all of them.
    const hash =
      Math.imul(type, 0x9e3779b1) +
      Math.imul(a, 0x85ebca6b) +
      Math.imul(b, 0xc2b2ae35) +
      Math.imul(c, 0x27d4eb2f) +
      Math.imul(d, 0x165667b1) +
      Math.imul(e, 0x2545f491) +
      Math.imul(f, 0x5bd1e995);
    let at = ((hash | 0) >>> 15) & (table.length - 1);
    for (let known = table[at]!; known !== 0; known = table[at]!) {
      const first = (known - 1) * WORDS;
      if (
        words[first] === type &&
        words[first + 1] === a &&
        words[first + 2] === b &&
        words[first + 3] === c &&
        words[first + 4] === d &&
        words[first + 5] === e &&
        words[first + 6] === f
      )
        return known - 1;
      at = (at + 1) & (table.length - 1);
    }
    return this.add(at, [type, a, b, c, d, e, f]);
  }

  type(kind: number): RecordType {
    return this.types[this.words[kind * WORDS]!]!;
  }

  /** True if steps of this kind name a second message. */
  refers(kind: number): boolean {
    return this.referringTypes[this.words[kind * WORDS]!]!;
  }

  /** The slots of a record of this kind with the given message, and with `other` if the kind refers to another one. */
  slots(kind: number, publisher: number, sequence: number, other: readonly number[] = [0, 0]): number[] {
    const [type = 0, a = 0, ...rest] = this.words.subarray(kind * WORDS, kind * WORDS + WORDS);
    const at = this.messageSlots[type]!;
    const slots = at === 0 ? [publisher, sequence, a, ...rest] : [a, publisher, sequence, ...rest];
    if (this.refers(kind)) slots.splice(at + 2, 2, ...other);
    return slots.slice(0, this.type(kind).slots);
  }

  private add(at: number, words: readonly number[]): number {
    if (this.used === KINDS_MAX) return -1;
    const kind = this.used;
    this.used += 1;
    if (this.words.length < this.used * WORDS) this.words = doubleCapacity(this.words);
    this.words.set(words, kind * WORDS);
    this.table[at] = this.used;
    if (this.used * 2 > this.table.length) this.enlargeTable();
    return kind;
  }

  private enlargeTable(): void {
    const { used } = this;
    this.table = new Int32Array(this.table.length * 2);
    this.used = 0;
    for (let kind = 0; kind < used; kind += 1) {
      const [type, a, b, c, d, e, f] = this.words.slice(kind * WORDS, kind * WORDS + WORDS);
      this.number(type!, a!, b!, c!, d!, e!, f!);
    }
  }
}

function doubleCapacity(words: Int32Array<ArrayBuffer>): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(words.length * 2);
  larger.set(words);
  return larger;
}
