/**
 * Tables that hold one state word for each number from 0, in little memory. Words live in pages of 1,024. An open page
 * can be written and holds plain words. A page that has not been touched for a while is put away as runs of equal
 * words, and pages with equal content are stored once for the whole run. Thus messages with the same outcome share one
 * page, and each 1,024 of them cost one reference. A regular alternation (routing keys used in turn) costs a few pages.
 * Only irregular words cost more. Every word can still change at any time: its page is then opened again.
 *
 * Pages are never forgotten. The reference (eight bytes for 1,024 messages) stays, because a message may still be
 * delivered a second time an hour later.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { fail } from '../../../kernel/invariant.ts';

const PAGE_BITS = 10;
const PAGE_WORDS = 1 << PAGE_BITS;
/** A table begins with only this many words, because each device of a fleet has tables for a handful of messages. */
const FIRST_WORDS = 16;
const OFFSET_MASK = PAGE_WORDS - 1;
/** Maximum number of runs of a page that is put away. More runs would need more memory than the words. */
const RUNS_MAX = PAGE_WORDS / 2;
/** Pages that may be open for writing, plus one for each further table in use: 4 MiB. */
const OPEN_PAGES_MIN = 1_024;

class StatePage {
  /** The place of the page in its table while the page is open for writing; null while it is put away. */
  readonly home: { readonly table: StateTable; readonly place: number } | null;
  /** Number of places in tables that refer to this page while it is put away. */
  holders = 0;

  constructor(
    /** Up to 1,024 words, of which missing ones are 0. Null while the page is put away as runs. */
    public words: Int32Array | null,
    /** Pairs of (end offset, word) in order; null while the page is open, or when words are smaller. */
    readonly runs: Int32Array | null,
    home: StatePage['home'] = null,
  ) {
    this.home = home;
  }

  word(offset: number): number {
    if (this.words !== null) return offset < this.words.length ? this.words[offset]! : 0;
    const runs = this.runs!;
    let low = 0;
    let high = (runs.length >> 1) - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (runs[middle * 2]! > offset) high = middle;
      else low = middle + 1;
    }
    return runs[low * 2 + 1]!;
  }

  /** The words of an open page, at least `length` of them. */
  reserve(length: number): Int32Array {
    const words = this.words!;
    if (length <= words.length) return words;
    this.words = new Int32Array(PAGE_WORDS);
    this.words.set(words);
    return this.words;
  }

  get content(): Int32Array {
    return this.runs ?? this.words!;
  }
}

/** Pages that all tables of a run share: the pages that are put away, and a limited number of open pages. */
export class PagePool {
  /** Pages that are put away, by the hash of their content. */
  private readonly putAway = new Map<number, StatePage[]>();
  /** Open pages, the first that was opened first. */
  private readonly openPages: StatePage[] = [];
  /** Words of closed pages, to be used again. New ones would cost twice the time if many tables are written in turn. */
  private readonly spareWords: Int32Array[] = [];
  /** Room for the runs of the page that is being put away. Most pages turn out to be stored already. */
  readonly scratch = new Int32Array(2 * PAGE_WORDS);
  /** Thousands of queues write in turn. With fewer open pages than tables, every write would open and close one. */
  tablesInUse = 0;
  readonly zero = new StatePage(null, Int32Array.of(PAGE_WORDS, 0));

  constructor() {
    this.file(this.zero);
    // The pool itself holds the zero page, so that the page is never removed.
    this.zero.holders = 1;
  }

  /** Number of distinct pages that are put away, including the zero page. */
  get distinctPages(): number {
    return [...this.putAway.values()].flat().length;
  }

  get openPageCount(): number {
    return this.openPages.length;
  }

  /** Memory of all pages together, words and runs, in 4-byte units. */
  get heldWords(): number {
    const pages = [...this.putAway.values()].flat();
    return pages.reduce((held, { content }) => held + content.length, this.openPages.length * PAGE_WORDS);
  }

  /** Opens the page at this place of the table for writing. The new page begins with the content of `shared`. */
  open(table: StateTable, place: number, shared: StatePage): StatePage {
    if (this.openPages.length >= OPEN_PAGES_MIN + this.tablesInUse - 1) this.close(this.openPages.shift()!);
    const isFirst = place === 0 && shared === this.zero;
    const words = isFirst
      ? new Int32Array(FIRST_WORDS)
      : (this.spareWords.pop() ?? new Int32Array(PAGE_WORDS));
    if (shared.words !== null) words.set(shared.words);
    else unpack(shared.runs!, words);
    this.release(shared);
    const page = new StatePage(words, null, { table, place });
    this.openPages.push(page);
    return page;
  }

  /** Puts every open page away; for counting and for the end of a run. */
  putAllAway(): void {
    for (const page of this.openPages.splice(0)) this.close(page);
  }

  /** Puts the page away. Pages with the same content are stored once. */
  private close({ words, home }: StatePage): void {
    const found = encodeRuns(words!, this.scratch);
    const runs = found.length > 2 * RUNS_MAX ? null : found;
    const content = runs ?? words!;
    const alike = this.putAway.get(hashContent(content)) ?? [];
    const filed =
      alike.find((page) => equal(page.content, content)) ??
      this.file(new StatePage(runs === null ? words : null, runs?.slice() ?? null));
    if (filed.words !== words && words!.length === PAGE_WORDS) this.spareWords.push(words!);
    home!.table.replace(home!.place, filed);
    filed.holders += 1;
  }

  private file(page: StatePage): StatePage {
    getOrInsert(this.putAway, hashContent(page.content), () => []).push(page);
    return page;
  }

  private release(page: StatePage): void {
    page.holders -= 1;
    if (page.holders > 0) return;
    const hash = hashContent(page.content);
    const same = this.putAway.get(hash) ?? fail('a page that was put away is missing');
    if (same.length === 1) this.putAway.delete(hash);
    else same.splice(same.indexOf(page), 1);
  }
}

/** `messages` numbers from `sequence` on, `stride` apart. */
export interface Progression {
  readonly sequence: number;
  readonly messages: number;
  readonly stride: number;
}

/** A table with one word for each number from 0. A word that was never set is 0. */
export class StateTable {
  private readonly places: StatePage[] = [];

  constructor(private readonly pool: PagePool) {}

  get pageCount(): number {
    return this.places.length;
  }

  get(number: number): number {
    const page = this.places[number >>> PAGE_BITS];
    if (page === undefined) return 0;
    return page.word(number & OFFSET_MASK);
  }

  set(number: number, word: number): void {
    const place = number >>> PAGE_BITS;
    let page = this.places[place];
    if (page === undefined || page.home === null) page = this.openAt(place);
    const offset = number & OFFSET_MASK;
    page.reserve(offset + 1)[offset] = word;
  }

  add(number: number, amount: number): void {
    this.set(number, this.get(number) + amount);
  }

  /** Sets bits in many words. Returns the number of words that have changed. */
  addBits({ sequence, messages, stride }: Progression, bits: number): number {
    const end = sequence + messages * stride;
    let changed = 0;
    for (let number = sequence; number < end;) {
      const place = number >>> PAGE_BITS;
      const existingPage = this.places[place];
      const base = place * PAGE_WORDS;
      const last = Math.min(end - base, PAGE_WORDS);
      const words = (
        existingPage === undefined || existingPage.home === null ? this.openAt(place) : existingPage
      ).reserve(last);
      let offset = number - base;
      for (; offset < last; offset += stride) {
        const word = words[offset]!;
        if ((word & bits) !== bits) changed += 1;
        words[offset] = word | bits;
      }
      number = base + offset;
    }
    return changed;
  }

  /** Pairs of (end offset, word) for page `place`, in order. */
  readPageRuns(place: number): Int32Array {
    const { runs, words } = this.places[place] ?? this.pool.zero;
    return runs ?? encodeRuns(words!, this.pool.scratch).slice();
  }

  /** Replaces the page at this place by its stored form. Only the pool calls this method. */
  replace(place: number, page: StatePage): void {
    this.places[place] = page;
  }

  private openAt(place: number): StatePage {
    if (this.places.length === 0) this.pool.tablesInUse += 1;
    while (this.places.length <= place) {
      this.places.push(this.pool.zero);
      this.pool.zero.holders += 1;
    }
    const page = this.pool.open(this, place, this.places[place]!);
    this.places[place] = page;
    return page;
  }
}

/**
 * Walks several tables side by side. `visit` gets each longest range [from, to) in which no table changes, and the
 * words of the tables there (one array, used again). Ranges in which the first table has the word 0 are left out.
 */
export function walkTogether(
  books: readonly StateTable[],
  visit: (from: number, to: number, words: Int32Array) => void,
  onlyPage?: number,
): void {
  const pages = onlyPage === undefined ? (books[0]?.pageCount ?? 0) : onlyPage + 1;
  const words = new Int32Array(books.length);
  const at = new Int32Array(books.length);
  for (let place = onlyPage ?? 0; place < pages; place += 1) {
    const runs = books.map((book) => book.readPageRuns(place));
    const base = place * PAGE_WORDS;
    at.fill(0);
    for (let from = 0; from < PAGE_WORDS;) {
      let to = PAGE_WORDS;
      for (let index = 0; index < books.length; index += 1) {
        words[index] = runs[index]![at[index]! + 1]!;
        to = Math.min(to, runs[index]![at[index]!]!);
      }
      if (words[0] !== 0) visit(base + from, base + to, words);
      for (let index = 0; index < books.length; index += 1)
        if (runs[index]![at[index]!] === to) at[index]! += 2;
      from = to;
    }
  }
}

/** The words as pairs of (end offset, word). The result is a view of `scratch`. */
function encodeRuns(words: Int32Array, scratch: Int32Array): Int32Array {
  let length = 0;
  for (let end = 0; end < words.length; length += 2) {
    const word = words[end]!;
    do end += 1;
    while (end < words.length && words[end] === word);
    scratch[length] = end;
    scratch[length + 1] = word;
  }
  if (words.length < PAGE_WORDS) {
    if (scratch[length - 1] !== 0) length += 2;
    scratch[length - 2] = PAGE_WORDS;
    scratch[length - 1] = 0;
  }
  return scratch.subarray(0, length);
}

function unpack(runs: Int32Array, words: Int32Array): void {
  let from = 0;
  for (let i = 0; i < runs.length; i += 2) {
    words.fill(runs[i + 1]!, from, runs[i]);
    from = runs[i]!;
  }
}

function hashContent(content: Int32Array): number {
  let hash = content.length;
  for (let i = 0; i < content.length; i += 1) hash = Math.imul(hash ^ content[i]!, 0x01000193);
  return hash;
}

function equal(a: Int32Array, b: Int32Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i += 1) if (a[i] !== b[i]) return false;
  return true;
}
